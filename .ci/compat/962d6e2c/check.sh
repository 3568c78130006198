#!/usr/bin/env bash
# Do the commands and flags of commit 962d6e2c (engine 10), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=10 earlier="afa8ee37"
. "$(dirname "$0")/../release.sh"

# Kinds and sources of warnings. Their order and texts may change, as may the hash of a lint and the end of a file's kind.
warns() { jq -e "any(.all_warnings[]; $1)" "$tmp/out" >/dev/null 2>&1 || bad "$command has no warning with $1"; }
for command in run check "fuzz --runs 1" "sweep --runs 1 --out sweep-kinds"; do
	must 0 $command warned.toml --set 'node=[{id="b",params={unused=1}}]' --json || continue
	for kind in unsent:arrive before_fault:early unforeseen_trust; do warns ".kind == \"$kind\" and .source == null"; done
	warns '.source == "code" and .kind == "unread_params"'
	warns '.source == "scenario" and (.kind | startswith("scenario:fault[1].links[0]"))'
	warns '.source == "file" and (.kind | startswith("file:dead.csv"))'
done

# A warning keeps its fingerprint when its figures change.
fingerprints() { "$m" run yard.toml --seed "$1" --code-quality quality.json >/dev/null 2>&1 && jq -er '.[].fingerprint' quality.json || echo "none for $1"; }
[ "$(fingerprints 1)" = "$(fingerprints 2)" ] || bad "the fingerprints of warnings depend on the seed"

# A complete trace of a lower level gives the same table as its scenario.
must 0 run town.toml --trace brief.mtrace --trace-level summary && must 0 export town.toml --table links --out whole.csv &&
	must 0 export brief.mtrace --table links --out brief.csv && { cmp -s whole.csv brief.csv || bad "export doesn't complete a trace of a lower level"; }

# Several anchors are a JSON list. The stored export has only one, because release.sh splits rows at commas.
must 0 export yard.toml --table nodes --to csv && { grep -qF ',"[""barn"",""well""]"' "$tmp/out" || bad "the list of anchors has changed"; }

# A shown scenario runs without its data file.
must 0 scenario show abilene-partition && cp "$tmp/out" shown.toml && must 0 scenario validate shown.toml

# A sweep that was killed in the middle of a line goes on.
must 1 sweep cuts.toml --vary-each 'fault[0].groups' --runs 1 --out sweep-half && table sweep-half 'fault[0].groups'

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 962d6e2c"
exit $failed
