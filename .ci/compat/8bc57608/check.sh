#!/usr/bin/env bash
# Do the commands and flags of commit 8bc57608 (engine 12), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=12 earlier="3e9a8707 7c0782ca 962d6e2c ca6eab18"
. "$(dirname "$0")/../release.sh"

# Stored names go on accepting their warnings. A line of names.tsv is a scenario with its arguments, and the names that it printed.
set -f
while IFS=$'\t' read -r arguments names; do
	must 0 scenario validate $arguments --deny-warnings --set "allow_warnings=$names"
done <"$here/names.tsv"
set +f

# They accept no other mistake, even in the same column.
names=$(sed -n 's/^map.toml\t//p' "$here/names.tsv")
for mistake in status:dead status:unknown_value "Site Owner:unknown"; do
	must 4 run map.toml --deny-warnings --set "allow_warnings=$(jq -c --arg name "file:sheet.csv:$mistake" '. - [$name]' <<<"$names")"
done

# A recorded fix reaches the JUnit report, and an edited expectation voids it.
if must 1 run detour-1.fail.toml --no-file --junit fix.xml; then
	grep -q 'max_hops=24' fix.xml || changed "$release/detour-1.fail.toml" "the JUnit report lacks the recorded fix"
fi
sed "/^at_end/s/99%/98%/" detour-1.fail.toml >edited.fail.toml
must 0 blame edited.fail.toml --json && jq -e '.repair.fix.evidence.seeds == 37' "$tmp/out" >/dev/null && bad "a recorded fix outlives its expectation"

# keep accepts the warnings that only shrinking introduced, so that the repaired test passes.
must 0 keep drops-1.fail.toml --out kept &&
	must 0 run kept/drops-1.kept.toml --set routing.max_hops=8 --set link.loss=50% --deny-warnings

# A campaign's original_set makes it green.
night="fuzz detour.toml --faults --judge recovery --runs 4 --fail-fast --out night"
if must 1 $night --json; then
	mapfile -t fix < <(jq -r '.signatures[0].repair | (.fix // .).original_set[] | "--set", .' "$tmp/out")
	must 0 $night "${fix[@]}"
fi

must 0 explain split.mtrace.zst --route a1 b2 # without --at

# A sweep that was killed in the middle of a line goes on.
must 0 sweep apart.toml --vary 'fault[0].nodes=n0,n1' --runs 1 --out sweep-half && table sweep-half 'fault[0].nodes'

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 8bc57608"
exit $failed
