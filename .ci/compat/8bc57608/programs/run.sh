#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit 8bc57608, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module
cd advice || exit 1
cp "$here"/../stored/{apart.toml,detour.toml,map.toml,sheet.csv} . || exit 1
go build -mod=mod -o advice . || { bad "advice does not build"; exit 1; }

# The program prints only what has changed.
said=$(./advice 2>errors) && [ -z "$said" ] || bad "advice: $said $(head -c 300 errors)"

[ $failed = 0 ] && echo "ok   advice"
exit $failed
