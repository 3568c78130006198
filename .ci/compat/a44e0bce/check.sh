#!/usr/bin/env bash
# Do the commands and flags of commit a44e0bce (engine 13), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=13 earlier=
. "$(dirname "$0")/../release.sh"

# Stored names go on accepting their warnings. A line of names.tsv is a scenario with its arguments, and the names that it printed.
set -f
while IFS=$'\t' read -r arguments names; do
	must 0 scenario validate $arguments --deny-warnings --set "allow_warnings=$names"
done <"$here/names.tsv"
set +f

# A name with a guess accepts no other guess.
must 4 run map.toml --deny-warnings --set topology.path=bare.csv --set 'allow_warnings=["file:bare.csv:loss:no_unit=fraction"]'
must 4 run map.toml --deny-warnings --set 'allow_warnings=["file:sheet.csv:status:unknown_value=planned"]'

# A program's reports reach loop_free, in a run and in a stored trace. A malformed one gets a warning with a name.
if must 1 run python/loop.toml --no-file --json; then
	jq -e 'any(.invariants[]; .name == "loop_free" and .verdict == "failed")' "$tmp/out" >/dev/null || bad "loop_free misses a program's loop"
fi
must 0 explain loop.mtrace
malformed="run python/loop.toml --deny-warnings --set node_defaults.params.later=nobody"
must 4 $malformed
for name in unchecked_loops unchecked_loops:malformed; do must 0 $malformed --set "allow_warnings=[\"$name\"]"; done

# Only a permanent cut shows the lossy backup, and the campaign's original_set makes it green.
night="fuzz cut.toml --judge recovery --runs 2 --fail-fast --out night"
must 0 $night --faults=link_down
if must 1 $night --faults --json; then
	mapfile -t fix < <(jq -r '.signatures[0].repair | (.fix // .).original_set[] | "--set", .' "$tmp/out")
	must 0 $night --faults "${fix[@]}"
fi
must 0 keep cut-1.fail.toml --out kept && must 1 run kept/cut-1.kept.toml --no-file

# A sweep that was killed in the middle of a line goes on.
must 0 sweep failover.toml --vary-each 'fault[0].groups' --runs 1 --out sweep-half && table sweep-half 'fault[0].groups'

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of a44e0bce"
exit $failed
