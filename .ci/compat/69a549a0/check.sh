#!/usr/bin/env bash
# Do the commands and flags of commit 69a549a0 (0.16.0, engine 16), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=16 earlier=
. "$(dirname "$0")/../release.sh"

# The version never falls, so that a package manager can upgrade.
if must 0 version --json; then
	version=$(jq -r .meshsim "$tmp/out")
	[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+ ]] && sort -VC <<<"0.16.0"$'\n'"$version" || bad "the version $version is not 0.16.0 or later"
fi

# Stored names go on accepting their warnings. A line of names.tsv is a scenario with its arguments, and the names that it printed.
set -f
while IFS=$'\t' read -r arguments names; do
	must 0 scenario validate $arguments --deny-warnings --set "allow_warnings=$names"
done <"$here/names.tsv"
set +f
must 0 run flows.toml --deny-warnings --set 'allow_warnings=["undelivered"]'

# Two scenario files with one name keep a failure file each, which names its scenario. A repeated command adds no file.
sed 's/nodes = 5/nodes = 6/' hops.toml >longer.toml
for file in hops.toml longer.toml longer.toml; do must 1 run $file --no-rerun --out twins; done
originals=$(sed -n 's/^original = "\(.*\)"$/\1/p' twins/*.fail.toml | sort | xargs)
[ "$originals" = "../hops.toml ../longer.toml" ] || bad "the failure files of two scenarios name these originals: $originals"

# Stored failure files can be explained and kept, and their fixes are repeated.
for file in hops-1.fail.toml recurs-1.min.fail.toml; do
	must 0 explain $file
	must 0 keep $file --out kept
	must 0 blame $file --json || continue
	mapfile -t fix < <(jq -r '.repair | (.fix // .).set[] | "--set", .' "$tmp/out")
	must 0 run $file --no-file "${fix[@]}"
done

# With -q or --json, the work on a failure prints no progress.
for flag in -q --json; do
	must 0 shrink recurs.toml $flag --out shrunk && [ -s "$tmp/err" ] && bad "shrink $flag wrote to stderr: $(head -c 300 "$tmp/err")"
done

# A sweep that was killed in the middle of a line goes on.
must 0 sweep hops.toml --vary routing.max_hops=4,5 --runs 1 --out sweep-half && table sweep-half routing.max_hops

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 69a549a0"
exit $failed
