#!/usr/bin/env bash
# Do the commands and flags of commit ca6eab18 (engine 11), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=11 earlier="afa8ee37"
. "$(dirname "$0")/../release.sh"

# says FILTER WHAT: the last answer in JSON satisfies the filter.
says() { jq -e "$1" "$tmp/out" >/dev/null 2>&1 || bad "no longer true: $2"; }

# Each family stays valid in allow_warnings, even if no run gives that warning any more.
must 0 scenario validate map.toml --set "allow_warnings=$(jq -Rnc '[inputs]' warning-families.txt)"

# Stored names go on accepting their warnings. A new warning here would turn users' jobs red.
for command in run check "fuzz --runs 1" "sweep --runs 1" "scenario validate"; do
	must 4 $command warned.toml --deny-warnings --json && says '.ok != true' "$command isn't ok if it denies a warning"
	must 0 $command allowed.toml --deny-warnings
done
must 4 run warned.toml --deny-warnings --junit denied.xml && { grep -q '<failure' denied.xml || bad "the JUnit report of a denied run is green"; }

# The key selects the judge, the flag overrides it, and the default judges everything as written.
crashes="fuzz healthy.toml --faults=crash --fail-fast --attempts 1 --out crashes"
must 0 $crashes --runs 2 --set fuzz.judge=recovery --json &&
	says '[.faults.judged[] | [.name, .from_ns > 0]] | unique == [["arrive", true], ["once", false]]' "only service is judged after the faults"
must 1 $crashes --runs 10 --set fuzz.judge=recovery --judge all
must 1 $crashes --runs 10

# A mesh that never recovers fails, and its failure file needs no judge.
if must 1 fuzz stuck.toml --faults --judge recovery --runs 5 --fail-fast --attempts 1 --out stuck --json; then
	file=$(jq -r '.signatures[0].file' "$tmp/out")
	must 0 replay "$file"
	must 1 run "$file" --no-file --no-rerun
fi

# Decisions on consent are events of a stored trace.
must 0 export consent.jsonl.zst --table events --to csv &&
	{ [ "$(grep -c ',consent_decided,' "$tmp/out")" = 4 ] || bad "the table events lacks decisions on consent"; }

# An import keeps tunnels as wires, and routes a radio mesh by ETX.
must 0 scenario import link-type.csv && { [ "$(grep -c 'wired = true' "$tmp/out")" = 2 ] || bad "an import loses its wires"; }
must 0 scenario import weak.csv --set radio.preset=wifi && { grep -q 'metric = "etx"' "$tmp/out" || bad "an import doesn't choose ETX"; }

# A sweep that was killed in the middle of a line goes on.
must 0 sweep olsr.toml --vary routing.periodic=false,true --runs 1 --out sweep-half && table sweep-half routing.periodic

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of ca6eab18"
exit $failed
