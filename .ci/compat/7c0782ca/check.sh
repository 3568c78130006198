#!/usr/bin/env bash
# Do the commands and flags of commit 7c0782ca (engine 8), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=8 earlier="6d117e0 af0fe70e 7b1116c4"
. "$(dirname "$0")/../release.sh"

# A later search may draw other attacks, but this scenario allows only one. Its file must replay.
if MESHSIM_ADVERSARIES=1 must 1 fuzz relay.toml --runs 6 --out found --json; then
	attack=$(jq -c '.signatures[0].attack | [.nodes, .behaviours, .cut]' "$tmp/out")
	[ "$attack" = '[1,["blackhole"],true]' ] || bad "the attack on relay.toml is $attack"
	must 0 replay "$(jq -r '.signatures[0].file' "$tmp/out")"
fi
must 1 fuzz relay.toml --adversaries 1 --runs 6 --out found -q && { grep -q '^    attack: .*n1' "$tmp/out" || bad "fuzz -q names no attack"; }

# The schema doesn't list the words of fuzz.behaviours.
words=$(printf '"%s",' blackhole grayhole sinkhole tamper delay flood replay lie equivocate slander introduce_liars sybil rejoin)
must 0 scenario validate coalition.toml --set "fuzz.behaviours=[$words]"

# Shrinking a stored attack keeps the user's own fault, which the failure doesn't need.
must 0 shrink relay-1.fail.toml --out small --json && { jq -r .toml "$tmp/out" | grep -q '"nap"' || bad "shrink removed a fault that was not generated"; }

# A kept attack fails until the defence is on.
must 1 run slander.kept.toml --no-file --no-rerun
must 0 run slander.kept.toml --set trust.warnings=proof

# An incomplete file is no error if another one includes it.
must 0 run 'suite/**'

# A sweep that was killed in the middle of a line goes on, and is then no worse than the stored whole.
must 0 sweep grey.toml --set 'expect=[]' --runs 6 --out sweep-half && table sweep-half seed
if has_rows sweep-half seed true 2>/dev/null; then # a correction may make it worse
	must 0 diff sweep-main sweep-half
fi

MESHSIM=$m bash "$here/../recorded.sh" "$release/recorded" $stored_engine || failed=1

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 7c0782ca"
exit $failed
