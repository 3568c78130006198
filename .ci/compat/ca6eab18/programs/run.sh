#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit ca6eab18, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module
cd early || exit 1
cp "$here"/../stored/{stuck,healthy}.toml . || exit 1
go build -mod=mod -o early . || { bad "early does not build"; exit 1; }

# The program prints only what has changed.
said=$(./early 2>errors) && [ -z "$said" ] || bad "early: $said $(head -c 300 errors)"

[ $failed = 0 ] && echo "ok   early"
exit $failed
