#!/usr/bin/env bash
# run.sh SRC: builds and runs the trust rule of this folder, which was written against commit 7b1116c4, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
set -uo pipefail
src=$(cd "${1:?usage: run.sh SRC}" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$here"/patience/* "$here/../stored/scores.toml" "$src/go.sum" "$work" && chmod -R u+w "$work" && cd "$work" || exit 1
export GOWORK=off
path=$(cd "$src" && go list -m)
[ "$path" = meshsim ] || sed -i "s|\"meshsim/|\"$path/|" ./*.go
version=v0.0.0
[[ $path =~ /v([2-9]|[1-9][0-9]+)$ ]] && version=v${BASH_REMATCH[1]}.0.0
printf 'module compat\n\ngo 1.26.0\n\nrequire %s %s\n\nreplace %s => %s\n' "$path" "$version" "$path" "$src" >go.mod
go build -mod=mod -o patience . || { echo "FAIL 7b1116c4: patience does not build"; exit 1; }
failed=0
says() { # STATUS PATTERN ARGUMENT…
	local want=$1 pattern=$2 said rc; shift 2
	said=$(./patience "$@" 2>&1); rc=$?
	[ $rc = "$want" ] && grep -qE -- "$pattern" <<<"$said" || { echo "FAIL 7b1116c4: patience $*: exit $rc: ${said:0:300}"; failed=1; }
}
says 0 'scores: passed' run scores.toml --trace new.mtrace
says 0 'lies=3' export new.mtrace --table trust --to csv
says 1 'the liar is blocked' run scores-1.fail.toml --out out
engine=$(./patience version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
stored_engine=7
. "$here/../../corrections.sh"
# Both recordings are one case.
for file in scores.mtrace.zst scores-1.fail.toml; do check_replay 7b1116c4/programs ./patience $file; done
[ $failed = 0 ] && echo "ok   patience"
exit $failed
