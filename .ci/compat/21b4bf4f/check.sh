#!/usr/bin/env bash
# Do the commands and flags of commit 21b4bf4f (engine 6), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=6 earlier="6d117e0 af0fe70e 3e9a8707"
. "$(dirname "$0")/../release.sh"

# The wording of -q is frozen.
masked() { sed -E 's/[0-9a-f]{32}/DIGEST/' "$1"; }
while IFS=$'\t' read -r name status command; do
	[[ $name != \#* ]] && must "$status" -q $command || continue
	change=$(diff <(masked "quiet/$name.txt") <(masked "$tmp/out")) || bad "-q $command: $change"
done <"$here/quiet.tsv"

# A later search may choose another repair, but its --set must make the run pass.
for name in hops late queue; do
	must 0 blame $name-1.fail.toml --json || continue
	mapfile -t repair < <(jq -r '.repair.set[] | "--set", .' "$tmp/out")
	must 0 run $name.toml --no-file "${repair[@]}"
done

# A kept test passes after its fix. keep replaces no file, and starts programs only on request.
must 0 run kept/hops.kept.toml --set routing.max_hops=8
must 2 keep hops-1.fail.toml --out kept --name hops
must 2 keep python/plain-1.fail.toml --name again
must 0 keep python/plain-1.fail.toml --name again --allow-exec && must 1 run python/again.kept.toml --no-file

# No command is started here, but its keys must keep their values.
must 0 scenario validate daemons-resolved.toml
if must 0 scenario resolve daemons.toml; then
	lost=$(comm -23 <(grep -v '^version' daemons-resolved.toml | sort) <(sort "$tmp/out"))
	[ -z "$lost" ] || bad "lines of daemons-resolved.toml that are gone or changed: $(head -5 <<<"$lost")"
fi

must 0 scenario new starter.toml --example trust && must 0 scenario validate starter.toml
must 0 scenario schema --all-spellings
for arguments in "liar.toml --by-trust --peer n2" "sites.csv links.csv --rank --to Exchange"; do
	must 0 topology $arguments --format svg && { grep -q '<svg' "$tmp/out" || bad "topology $arguments has drawn nothing"; }
done

# A sweep over the time to converge, killed in the middle of a line, goes on.
must 0 sweep late.toml --set 'expect[0].limit=3s' --vary link.latency=5ms,50ms --runs 2 \
	--metric recovery_ns=routing.convergence_ns --out sweep-half && table sweep-half link.latency

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 21b4bf4f"
exit $failed
