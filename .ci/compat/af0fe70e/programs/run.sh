#!/usr/bin/env bash
# run.sh SRC: builds the programs of this folder, which were written against commit af0fe70e, with the
# meshsim in SRC. It runs tickets, and only compiles hosted. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module 'github.com/anishathalye/porcupine v1.3.1'
go list -mod=mod -export ./hosted >/dev/null || bad "hosted does not compile"
build tickets
says 0 'tickets: passed' run tickets.toml --trace new.mtrace
says 0 '^same' replay new.mtrace
says 1 'linearizable' run tickets.toml --set node_defaults.params.durable=false --out out
says 1 'linearizable' run tickets-1.fail.toml --out out
says 0 'linearizable' explain tickets-1.fail.toml
says 1 'linearizable' fuzz tickets.toml --set 'fault=[]' --set 'expect=[]' --set node_defaults.params.durable=false \
	--faults=crash_lose_state --runs 20 --fail-fast --attempts 10 --keep-nodes --workers 1 --out out
says 0 'payload_bytes' export tickets.mtrace --to csv --kinds payload_bytes
stored_engine=4
for file in tickets.mtrace tickets-1.fail.toml; do check_replay "af0fe70e/programs/$file" "$program" $file; done
# Engine 5 corrected those runs. Its own recording is checked here, so that tickets is built only once.
stored_engine=5
check_replay 3e9a8707/programs/tickets.mtrace.zst "$program" "$here/../../3e9a8707/programs/tickets.mtrace.zst"
[ $failed = 0 ] && echo "ok   tickets, hosted"
exit $failed
