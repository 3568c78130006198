#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit 962d6e2c, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module
cd warned || exit 1
cp "$here"/../stored/{warned.toml,thin.toml,dead.csv} "$compat/afa8ee37/programs/nearby/nearby.toml" . || exit 1
go build -mod=mod -o warned . || { bad "warned does not build"; exit 1; }

# The program prints only what has changed.
said=$(./warned 2>errors) && [ -z "$said" ] || bad "warned: $said $(head -c 300 errors)"

[ $failed = 0 ] && echo "ok   warned"
exit $failed
