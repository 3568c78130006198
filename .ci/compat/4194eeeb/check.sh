#!/usr/bin/env bash
# Do the commands and flags of commit 4194eeeb (0.15.0, engine 15), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=15 earlier=
. "$(dirname "$0")/../release.sh"

# The version never falls, so that a package manager can upgrade.
if must 0 version --json; then
	version=$(jq -r .meshsim "$tmp/out")
	[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+ ]] && sort -VC <<<"0.15.0"$'\n'"$version" || bad "the version $version is not 0.15.0 or later"
fi

# Stored names go on accepting their warnings. A line of names.tsv is a scenario with its arguments, and the names that it printed.
set -f
while IFS=$'\t' read -r arguments names; do
	must 0 scenario validate $arguments --deny-warnings --set "allow_warnings=$names"
done <"$here/names.tsv"
set +f

# cut_off has two names, spares a split of the whole mesh, and rejects the bridge in a sweep over all links.
for name in cut_off 'cut_off:back in time'; do
	must 0 run bridge.toml --deny-warnings --set "allow_warnings=[\"undelivered\",\"$name\"]"
done
must 0 run bridge.toml --deny-warnings --set 'fault[0].groups=[["n0","n1"],["n2","n3"]]'
must 4 sweep bridge.toml --deny-warnings --runs 1 --vary-each 'fault[0].groups' --out line
must 0 sweep bridge.toml --deny-warnings --runs 1 --vary-each 'fault[0].groups' --out ring --set topology.kind=ring

# A deadline after any fault fails a slow failover at night, and its original_set makes that job green.
night="fuzz deadline.toml --set fault=[] --faults=partition,permanent_cut --judge recovery --runs 1 --out night --set routing.dead_interval=15s"
set -f
if must 1 $night --json; then
	mapfile -t fix < <(jq -r '.signatures[0].repair | (.fix // .).original_set[] | "--set", .' "$tmp/out")
	must 0 $night "${fix[@]}"
fi
set +f
must 0 explain deadline-1.fail.toml
must 0 keep deadline-1.fail.toml --out kept && must 1 run kept/deadline-1.kept.toml --no-file

# A kind from --faults need suit only one of several scenarios.
sed 's/"line"/"ring"/' bridge.toml >ring.toml
must 0 fuzz bridge.toml ring.toml --set 'fault=[]' --set 'expect=[]' --faults=crash,permanent_cut --runs 1 --deny-warnings

# A sweep that was killed in the middle of a line goes on.
must 0 sweep claims.toml --vary 'adversary[0].until=11s,16s' --runs 1 --out sweep-half && table sweep-half 'adversary[0].until'

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 4194eeeb"
exit $failed
