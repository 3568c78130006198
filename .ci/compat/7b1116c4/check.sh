#!/usr/bin/env bash
# Do the commands and flags of commit 7b1116c4 (engine 7), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=7 earlier="6d117e0 af0fe70e 21b4bf4f"
. "$(dirname "$0")/../release.sh"

# The wording of -q is frozen.
masked() { sed -E 's/[0-9a-f]{32}/DIGEST/' "$1"; }
while IFS=$'\t' read -r name status command; do
	[[ $name != \#* ]] && must "$status" -q $command || continue
	change=$(diff <(masked "quiet/$name.txt") <(masked "$tmp/out")) || bad "-q $command: $change"
done <"$here/quiet.tsv"

# A later search may choose another fix, but its --set must make the run pass.
if must 0 blame forgets-1.fail.toml --json; then
	mapfile -t fix < <(jq -r '(.repair.fix // .repair).set[] | "--set", .' "$tmp/out")
	must 0 run forgets-1.fail.toml --no-file "${fix[@]}"
fi

must 1 run suite/two.toml --html --out pages && { [ -s pages/two-1.html ] || bad "run --html wrote no page"; }
must 1 diff sweep-main sweep-slow --markdown && { grep -q '^|.*latency' "$tmp/out" || bad "diff --markdown has no row for the latency"; }

# No command is started here, but its keys must keep their values.
if must 0 scenario resolve routers.toml; then
	lost=$(comm -23 <(grep -v '^version' routers-resolved.toml | sort) <(sort "$tmp/out"))
	[ -z "$lost" ] || bad "lines of routers-resolved.toml that are gone or changed: $(head -5 <<<"$lost")"
fi

# A sweep that was killed in the middle of a line goes on, and is then no worse than the stored whole.
must 0 sweep suite/ring.toml --runs 6 --out sweep-half && table sweep-half seed
if has_rows sweep-half seed true 2>/dev/null; then # a correction may make it worse
	must 0 diff sweep-main sweep-half
fi

# The finished runs of programs are reused only on request.
reused() {
	local want=$1; shift
	must 1 sweep 21b4bf4f/python/plain-1.kept.toml --runs 2 --out programs --json "$@" || return
	[ "$(jq '.reused // 0' "$tmp/out")" = "$want" ] || bad "sweep $* of a program did not reuse $want runs"
}
reused 0; reused 0; reused 2 --reuse

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 7b1116c4"
exit $failed
