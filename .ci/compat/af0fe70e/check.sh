#!/usr/bin/env bash
# Do the commands and flags of commit af0fe70e (engine 4), and the files that its users stored, still work?
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Scenarios have the stored digests, answers have the stored values, traces replay as "same", and sweeps
# give the stored table, with any engine. In a case of ../corrections.tsv, digests and values differ, and
# `replay` names the commit to use; exit statuses, keys, types and columns stay, and all files open.
# Exit status: 0 all works, 1 something does not, 2 this can't be checked. Needs jq and python3.
stored_engine=4 earlier="6d117e0"
. "$(dirname "$0")/../release.sh"

# Positions and movement files become scenarios that pass.
for file in valley.csv ferry.csv walk.movements cars.ns_movements; do
	range=50m; [ $file = valley.csv ] && range=3km
	must 0 scenario import $file --set topology.range=$range --out "imported/$file.toml" && must 0 run "imported/$file.toml" --no-file
done

for end in parquet pcapng pftrace svg; do must 0 export valley.mtrace --out "export.$end"; done

# Sweeps: one that was killed in the middle of a line goes on, and shards merge.
must 0 sweep park.toml --out sweep-half && table sweep-half routing.strategy
must 0 sweep merge sweep-part-0 sweep-part-1 --out merged && table merged routing.strategy

[ $failed = 0 ] && echo "ok   commands, flags and stored files of af0fe70e"
exit $failed
