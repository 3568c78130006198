#!/usr/bin/env bash
# run.sh SRC: builds the programs of this folder, which were written against commit af0fe70e, with the
# meshsim in SRC. It runs tickets, and only compiles hosted. Exit status: 0 all as it was, 1 something is not.
set -uo pipefail
src=$(cd "${1:?usage: run.sh SRC}" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$here/tickets" "$here/hosted" "$work" && chmod -R u+w "$work" && cd "$work" || exit 1
export GOWORK=off
path=$(cd "$src" && go list -m)
[ "$path" = meshsim ] || sed -i "s|\"meshsim/|\"$path/|" ./*/*.go
version=v0.0.0
[[ $path =~ /v([2-9]|[1-9][0-9]+)$ ]] && version=v${BASH_REMATCH[1]}.0.0
printf 'module compat\n\ngo 1.26.0\n\nrequire (\n\tgithub.com/anishathalye/porcupine v1.3.1\n\t%s %s\n)\n\nreplace %s => %s\n' "$path" "$version" "$path" "$src" >go.mod
cat "$here/../../programs/go.sum" "$src/go.sum" | sort -u >go.sum
failed=0
go list -mod=mod -export ./hosted >/dev/null || { echo "FAIL af0fe70e: hosted does not compile"; failed=1; }
go build -mod=mod -o tickets.bin ./tickets || { echo "FAIL af0fe70e: tickets does not build"; exit 1; }
cd tickets
says() { # STATUS PATTERN ARGUMENT…
	local want=$1 pattern=$2 said rc; shift 2
	said=$(../tickets.bin "$@" 2>&1); rc=$?
	[ $rc = "$want" ] && grep -qE -- "$pattern" <<<"$said" || { echo "FAIL af0fe70e: tickets $*: exit $rc: ${said:0:300}"; failed=1; }
}
says 0 'tickets: passed' run tickets.toml --trace new.mtrace
says 0 '^same' replay new.mtrace
says 1 'linearizable' run tickets.toml --set node_defaults.params.durable=false --out out
says 1 'linearizable' run tickets-1.fail.toml --out out
says 0 'linearizable' explain tickets-1.fail.toml
says 1 'linearizable' fuzz tickets.toml --set 'fault=[]' --set 'expect=[]' --set node_defaults.params.durable=false \
	--faults=crash_lose_state --runs 20 --fail-fast --attempts 10 --keep-nodes --workers 1 --out out
says 0 'payload_bytes' export tickets.mtrace --to csv --kinds payload_bytes
engine=$(../tickets.bin version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
stored_engine=4
. "$here/../../corrections.sh"
for file in tickets.mtrace tickets-1.fail.toml; do check_replay "af0fe70e/programs/$file" ../tickets.bin $file; done
# Engine 5 corrected those runs. Its own recording is checked here, so that tickets is built only once.
stored_engine=5
check_replay 3e9a8707/programs/tickets.mtrace.zst ../tickets.bin "$here/../../3e9a8707/programs/tickets.mtrace.zst"
[ $failed = 0 ] && echo "ok   tickets, hosted"
exit $failed
