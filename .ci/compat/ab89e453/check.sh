#!/usr/bin/env bash
# Do the commands and flags of commit ab89e453 (engine 14), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=14 earlier=
. "$(dirname "$0")/../release.sh"

# Stored names go on accepting their warnings. A line of names.tsv is a scenario with its arguments, and the names that it printed.
set -f
while IFS=$'\t' read -r arguments names; do
	must 0 scenario validate $arguments --deny-warnings --set "allow_warnings=$names"
done <"$here/names.tsv"
set +f

# The nightly job fails a slow failover, and its original_set makes it green.
night="fuzz failover.toml --faults --judge recovery --runs 1 --out night --set routing.dead_interval=20s"
if must 1 $night --json; then
	mapfile -t fix < <(jq -r '.signatures[0].repair | (.fix // .).original_set[] | "--set", .' "$tmp/out")
	must 0 $night "${fix[@]}"
fi
must 0 explain slow-1.fail.toml
must 0 keep slow-1.fail.toml --out kept && must 1 run kept/slow-1.kept.toml --no-file

# A search that has timed no failover says so, and the new names accept their warnings.
untimed="fuzz failover.toml --faults=crash,permanent_cut --runs 1 --deny-warnings --set topology.kind=line"
must 4 $untimed --set 'allow_warnings=["undelivered","impossible_fault"]'
for name in impossible_fault impossible_fault:permanent_cut; do
	must 0 $untimed --set "allow_warnings=[\"undelivered\",\"untimed_failover\",\"$name\"]"
done

# diff fails a longer outage, and fewer accepted requests.
must 0 sweep cut.toml --runs 8 --out quick && must 0 sweep cut.toml --runs 8 --out slow --set routing.dead_interval=7s && must 1 diff quick slow
must 0 sweep consent.toml --runs 8 --out granted && must 0 sweep consent.toml --runs 8 --out revoked --set 'action[1].consent=revoked' &&
	must 1 diff granted revoked

# Two stored shards merge, with their column of outages and the warning about the whole sweep.
if must 0 sweep merge sweep-shard-0 sweep-shard-1 --out merged --json; then
	jq -e 'any(.all_warnings[]; .name == "scenario:topology.range:fixed_range")' "$tmp/out" >/dev/null || bad "a merge loses plan-warnings.json"
	table merged radio.power
fi

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of ab89e453"
exit $failed
