#!/usr/bin/env bash
# run.sh SRC: builds and runs the program of this folder, which was written against commit 7c0782ca, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
set -uo pipefail
src=$(cd "${1:?usage: run.sh SRC}" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$here"/careful/* "$here"/../stored/{witness,relay}.toml "$src/go.sum" "$work" && chmod -R u+w "$work" && cd "$work" || exit 1
export GOWORK=off
path=$(cd "$src" && go list -m)
[ "$path" = meshsim ] || sed -i "s|\"meshsim/|\"$path/|" ./*.go
version=v0.0.0
[[ $path =~ /v([2-9]|[1-9][0-9]+)$ ]] && version=v${BASH_REMATCH[1]}.0.0
printf 'module compat\n\ngo 1.26.0\n\nrequire %s %s\n\nreplace %s => %s\n' "$path" "$version" "$path" "$src" >go.mod
go build -mod=mod -o careful . || { echo "FAIL 7c0782ca: careful does not build"; exit 1; }
failed=0
says() { # STATUS PATTERN ARGUMENT…
	local want=$1 pattern=$2 said rc; shift 2
	said=$(./careful "$@" 2>&1); rc=$?
	[ $rc = "$want" ] && grep -qE -- "$pattern" <<<"$said" || { echo "FAIL 7c0782ca: careful $*: exit $rc: ${said:0:300}"; failed=1; }
}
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
engine=$(./careful version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
stored_engine=8
. "$here/../../corrections.sh"
# The digest and the recording are one case.
digest=fa8746e51c36083439ec23032ff3aff2
proof=$(./careful 2>&1 | grep '^proof: ')
[ "${proof##* }" = $digest ] || changed 7c0782ca/programs "$proof; stored: $digest"
check_replay 7c0782ca/programs ./careful turns-1.fail.toml
[ $failed = 0 ] && echo "ok   careful"
exit $failed
