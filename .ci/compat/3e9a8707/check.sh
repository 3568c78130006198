#!/usr/bin/env bash
# Do the commands and flags of commit 3e9a8707 (engine 5), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Digests and values are compared with every later engine too. Only the cases of ../corrections.tsv may differ,
# and their verdicts, keys and columns must stay.
# Exit status: 0 all works, 1 something does not, 2 this can't be checked. Needs jq and python3.
stored_engine=5 earlier="6d117e0 af0fe70e"
. "$(dirname "$0")/../release.sh"

# Sites, GeoJSON and a compressed GPX file become scenarios that pass.
for arguments in "sites.csv levels.csv --set radio.preset=long_fast" net.geojson plan.geojson "walk.gpx.gz --set topology.range=200m"; do
	file=imported/${arguments%%.*}.toml
	must 0 scenario import $arguments --out "$file" && must 0 run "$file" --no-file
done

# GeoJSON output keeps its keys and values.
if must 0 topology net.geojson --suggest 1 --out new.geojson; then
	lost=$(comm -23 <(flat true plan.geojson) <(flat true new.geojson))
	[ -z "$lost" ] || bad "keys of plan.geojson that are gone or changed: $(head -5 <<<"$lost")"
fi

# Annotations are not part of the digest, so a replay doesn't show that they are read.
for trace in hills.mtrace.zst hills.jsonl.zst; do
	must 0 export $trace --to csv --kinds envelope_suppressed,delivery_missed || continue
	python3 - "$tmp/out" <<'P' || bad "the annotations of $trace are not as stored"
import csv, sys
old, new = (list(csv.DictReader(open(f, newline=""))) for f in ("annotations.csv", sys.argv[1]))
sys.exit(old != [{c: row.get(c) for c in old[0]} for row in new])
P
done

# A sweep over sites with a formula, killed in the middle of a line, goes on and draws its map.
if must 0 sweep mast.toml --sites mast=candidates.csv --runs 2 --metric 'cost=links.bytes/traffic.delivered' --out sweep-half; then
	table sweep-half 'node[0].site'
	[ -s sweep-half/plots/cost.map.svg ] || bad "the sweep has drawn no plots/cost.map.svg"
fi

[ $failed = 0 ] && echo "ok   commands, flags and stored files of 3e9a8707"
exit $failed
