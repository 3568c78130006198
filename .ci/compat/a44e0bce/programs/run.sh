#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit a44e0bce, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
export MESHSIM_WORKERS=1
module
build sidestep
cp "$here"/../stored/{cut-1.fail.toml,thin.toml,map.toml,bare.csv} . || exit 1
says 0 '^$'
says 0 'full: passed' run full.toml --deny-warnings
says 1 'full: failed' run full.toml --no-file --no-rerun --set routing.max_hops=1 # the node drops what would exceed env.HopLimit
says 4 'full: vacuous' run full.toml --set node_defaults.params.reports=none
says 4 'unchecked_loops:unreported' run full.toml --deny-warnings --set node_defaults.params.reports=direct
says 4 'unchecked_loops:malformed' run full.toml --deny-warnings --set node_defaults.params.reports=numbers

# A storm found this loop.
says 1 'loop_free' run full-1.kept.toml --no-file
says 0 'loop_free' explain full-1.fail.toml
says 1 'loop_free' fuzz full.toml --faults --judge recovery --runs 20 --fail-fast --attempts 1 --out found
stored_engine=13
check_replay a44e0bce/programs "$program" full-1.fail.toml
[ $failed = 0 ] && echo "ok   sidestep"
exit $failed
