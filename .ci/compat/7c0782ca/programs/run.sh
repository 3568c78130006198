#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit 7c0782ca, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module
build careful
cp "$here"/../stored/{witness,relay}.toml . || exit 1
says 0 '^proof: passed 4 '
says 0 '^hearsay: failed'
says 0 '^attack: 6 .blackhole.$'
says 0 'turns: passed' run turns.toml -q
MISTAKE=probes says 4 harmless_probes run turns.toml --json
MISTAKE=probes says 0 'turns: passed' run turns.toml -q --set version=3
MISTAKE=costs says 4 unchanged_costs run turns.toml --json
says 1 'turns: failed' run turns-1.kept.toml -q --no-file --no-rerun
MISTAKE=missing says 4 recorded_code run turns-1.kept.toml --json
says 1 '"stuck"' run turns.toml --json --no-file --no-rerun --set handshake.auto=all --set mesh.max_in_flight=2
stored_engine=8
# The digest and the recording are one case.
digest=fa8746e51c36083439ec23032ff3aff2
proof=$("$program" 2>&1 | grep '^proof: ')
[ "${proof##* }" = $digest ] || changed 7c0782ca/programs "$proof; stored: $digest"
check_replay 7c0782ca/programs "$program" turns-1.fail.toml
[ $failed = 0 ] && echo "ok   careful"
exit $failed
