# The setup and the functions that release.sh and 6d117e0/check.sh share.
set -uo pipefail
: "${MESHSIM:?usage: MESHSIM=/path/to/meshsim check.sh}"
for tool in jq python3; do command -v $tool >/dev/null || { echo "$tool is missing" >&2; exit 2; }; done
m=$(realpath "$MESHSIM") || exit 2
unset "${!MESHSIM@}"
export LC_ALL=C
here=$(cd "$(dirname "$0")" && pwd)
release=${here##*/}
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cp -r "$here/stored" "$tmp/stored" && chmod -R u+w "$tmp" && cd "$tmp/stored" || exit 2
PATH=$(python3 -c 'import os, sys; print(os.path.dirname(sys.executable))'):$PATH # a shim starts slowly
engine=$("$m" version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
[ -n "$engine" ] || { echo "no engine in: $("$m" version)" >&2; exit 2; }
. "$here/../corrections.sh"
failed=0
bad() { echo "FAIL $release: $*"; failed=1; }
# must STATUS ARGUMENT…: the command ends with this status; what it said is in $tmp/out and $tmp/err.
must() {
	local want=$1 rc; shift
	"$m" "$@" >"$tmp/out" 2>"$tmp/err" </dev/null; rc=$?
	[ $rc = "$want" ] || { bad "$*: exit $rc, stored: $want: $(head -c 300 "$tmp/err")"; return 1; }
}

# Commands and flags, short ones too. A line of flags.tsv is a command ("-": none) and its flags.
check_flags() { # HELP AFTER: the arguments that show the help of VERB, and the characters that may follow a flag
	while IFS=$'\t' read -r verb flags; do
		[ "$verb" = - ] && verb=
		must 0 ${1/VERB/$verb} || continue
		grep -qE "^ +meshsim $verb" "$tmp/out" || bad "the command $verb is gone"
		have=" $(sed -nE 's/^ +((-[a-zA-Z]), )?(--[a-z-]+)(['"$2"'].*)?$/\3 \2/p' "$tmp/out" | tr '\n' ' ')"
		for flag in $flags; do [[ $have == *" $flag "* ]] || bad "the flag $flag of meshsim $verb is gone"; done
	done <"$here/flags.tsv"
}

# A JSON document as its keys with their types, and optionally its values.
flat() { # WITH_VALUES FILE
	jq -c --argjson values "$1" 'paths as $p | getpath($p) as $v | ($p | map(if type == "number" then "[]" else . end)) as $key
		| {key: $key}, (select($v | type | IN("object", "array", "null") | not) | {key: $key, type: ($v | type)},
			(select($values and ([$p[] | IN("wall_ns", "meshsim", "reproduce")] | any | not) and ($v | tostring | contains(" ") | not)) | {at: $p, value: $v}))' "$2" | sort -u
}
lost_from() { comm -23 <(flat "$2" "answers/$1.json") <(flat "$2" "$tmp/out") | head -5; } # NAME WITH_VALUES

# An export has the stored columns in their order, further ones behind them; and the stored rows.
check_export() { # TRACE TABLE FILE
	local trace=$1 table=$2 file=$3 columns lost
	must 0 export "$trace" --table "$table" --to csv || return
	columns=$(head -1 "$file" | tr -d '\r')
	if [ "$table" = events ]; then # its columns follow the fields of events, so that new ones may stand anywhere
		lost=$(comm -23 <(tr , '\n' <<<"$columns" | sort) <(head -1 "$tmp/out" | tr -d '\r' | tr , '\n' | sort))
		[ -z "$lost" ] || bad "columns of the table events that are gone:" $lost
	elif [[ "$(head -1 "$tmp/out" | tr -d '\r')," != "$columns,"* ]]; then
		bad "columns of the table $table: $(head -1 "$tmp/out"); stored: $columns"
	else
		cmp -s <(cut -d, -f"1-$(tr , '\n' <<<"$columns" | wc -l)" "$tmp/out" | tr -d '\r') <(tr -d '\r' <"$file") || bad "rows of the table $table of $trace differ"
	fi
}
