# The checks that releases from af0fe70e on have in common. RELEASE/check.sh sources this file after it has set:
#   stored_engine  the engine that wrote its files
#   earlier        the releases after bb0481a whose stored files its commands use
# It then continues in a copy of its stored/, and exits with $failed.
. "$(dirname "$0")/../commands.sh"
export MESHSIM_WORKERS=1

check_flags 'help VERB' ' ['
must 0 scenario list -q
lost=$(comm -23 <(sort built-in.txt) <(tr -s ' \t' '\n' <"$tmp/out" | sort -u))
[ -z "$lost" ] || bad "built-in scenarios that are gone:" $lost
must 0 scenario schema
lost=$(comm -23 <(sort scenario-keys.txt) <(jq -rf "$here/../schema.jq" "$tmp/out" | sort))
[ -z "$lost" ] || bad "keys or values of scenarios that are gone:" $lost

# Verdicts and digests. A line of digests.tsv is a verdict, a digest, and the arguments of `run`.
# The scenarios of the earlier releases are among them, with the digests that this release gives them.
cp -r "$here/../stored/engine-2" bb0481a || exit 2
for name in $earlier; do cp -r "$here/../$name/stored" "$name" || exit 2; done
while IFS=$'\t' read -r verdict digest arguments; do
	set -f; "$m" run $arguments --json --no-file --no-rerun >"$tmp/out" 2>"$tmp/err" </dev/null; set +f
	found=$(jq -r '"\(.verdict) \(.digest)"' "$tmp/out" 2>/dev/null)
	if [ "${found%% *}" != "$verdict" ]; then
		bad "run $arguments: ${found:-$(head -c 300 "$tmp/err")}; stored: $verdict"
	elif [ "$found" != "$verdict $digest" ]; then
		changed "$release/run $arguments" "digest ${found##* }; stored: $digest"
	fi
done <"$here/digests.tsv"

# Answers in JSON: every stored key with its type; as answers.tsv says, also with its value, unless that is
# a version, a wall time or words for people.
while IFS=$'\t' read -r name status compared command; do
	[[ $name == \#* ]] && continue
	set -f; must "$status" --json $command; rc=$?; set +f
	[ $rc = 0 ] || continue
	[ -s "answers/$name.json" ] || { bad "no stored answer $name"; continue; }
	values=false; [ "$compared" = always ] && values=true
	lost=$(lost_from "$name" $values)
	if [ -n "$lost" ]; then
		bad "$command: keys that are gone or changed: $lost"
	elif [ "$compared" = engine ]; then
		lost=$(lost_from "$name" true)
		[ -z "$lost" ] || changed "$release/answers/$name" "$command: values that have changed: $lost"
	fi
done <"$here/answers.tsv"

# Traces and .fail.toml files, away from the files that they embed.
mkdir alone && (shopt -s nullglob; cp "$here"/stored/{,python/}*.{mtrace,mtrace.zst,jsonl,jsonl.zst,fail.toml} alone) || exit 2
for file in alone/*; do
	check_replay "$release/${file#alone/}" "$m" "$file"
	[[ $file == *.toml ]] && continue
	must 0 diff "$file" "$file"
	must 0 report "$file" --out page.html
done

# Exports of stored traces, called TRACE--TABLE.csv.
for file in exports/*.csv; do
	name=$(basename "$file" .csv)
	check_export "${name%--*}" "${name#*--}" "$file"
done

# The tables of a sweep over KEY in DIR, compared with sweep-runs.csv and sweep-summary.csv.
has_rows() { # DIR KEY ALL_CELLS: it has the stored columns in their order, and the stored rows
	python3 - "$@" <<'P'
import csv, sys
for name in "runs", "summary":
    old, new = (list(csv.DictReader(open(f, newline=""))) for f in (f"sweep-{name}.csv", f"{sys.argv[1]}/{name}.csv"))
    if not new or list(new[0])[:len(old[0])] != list(old[0]):
        sys.exit(f"{name}.csv: columns are gone or have moved")
    columns = [c for c in old[0] if sys.argv[3] == "true" or c in (sys.argv[2], "seed", "verdict", "metric")]
    have = {tuple(r[c] for c in columns) for r in new}
    if any(tuple(r[c] for c in columns) not in have for r in old):
        sys.exit(f"{name}.csv: rows are gone or changed")
P
}
table() { # DIR KEY
	has_rows "$1" "$2" false || { bad "the tables in $1 are not as stored"; return; }
	has_rows "$1" "$2" true 2>"$tmp/err" || changed "$release/$1" "$(cat "$tmp/err")"
}
