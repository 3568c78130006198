#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit ab89e453, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
export MESHSIM_WORKERS=1
module
build courier
cp "$here"/../stored/{cut.toml,failover.toml} . || exit 1
says 0 '^$'
says 0 'pair: passed' run pair.toml --deny-warnings
says 4 'resent' run pair.toml --deny-warnings --set node_defaults.params.copies=true
says 0 'pair: passed' run pair.toml --deny-warnings --set node_defaults.params.copies=true --set 'allow_warnings=["resent"]'
[ $failed = 0 ] && echo "ok   courier"
exit $failed
