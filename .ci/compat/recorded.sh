#!/usr/bin/env bash
# Checks a folder of scenarios, traces, .fail.toml files and results that ENGINE recorded.
# FOLDER is relative to this script.
#
#	MESHSIM=/path/to/meshsim recorded.sh FOLDER ENGINE
#
# Scenarios and .fail.toml files run to the stored verdict and digest, traces replay as "same",
# and results have the stored values (but for wall time and version). In a case of
# corrections.tsv, scenarios run to the stored verdict, .fail.toml files are judged anew,
# traces are read, and results have every stored key, with a value of the same type.
# inspect and explain --trust answer from every trace.
# Exit status: 0 all works, 1 something does not, 2 this can't be checked. Needs jq.
set -uo pipefail
: "${MESHSIM:?usage: MESHSIM=/path/to/meshsim recorded.sh FOLDER ENGINE}"
dir=$1 stored_engine=$2
command -v jq >/dev/null || { echo "jq is missing" >&2; exit 2; }
MESHSIM=$(realpath "$MESHSIM") || exit 2
cd "$(dirname "$0")" || exit 2
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
engine=$("$MESHSIM" version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
[ -n "$engine" ] || { echo "no engine in: $("$MESHSIM" version)" >&2; exit 2; }
. ./corrections.sh
failed=0
bad() { echo "FAIL $*"; failed=1; }

# A result document as a list of path, type and value, without what may change. A warning
# keeps its name, file and line; its wording is text for people.
flat() {
	jq -c --argjson values "$1" '[paths(type != "object" and type != "array") as $p
		| select(($p[0] | IN("wall_ns", "meshsim", "reproduce")) | not)
		| (getpath($p) | if $p[0] == "warnings" then sub(": warning: .*"; "")
			elif $p[0] == "all_warnings" and $p[-1] == "text" then "" else . end) as $v
		| {p: $p, t: ($v | type)} + if $values then {v: $v} else {} end] | .[]' "$2" | sort
}

# A scenario, its result and its traces are one case.
case_of() { echo "$dir/${1%%.*}"; }

check_run() { # FILE VERDICT DIGEST
	local file=$1 verdict=$2 digest=$3 rc want=0 found
	"$MESHSIM" run "$file" --json --out "$tmp" >"$tmp/$file.json" 2>"$tmp/err"
	rc=$?
	[ "$verdict" = failed ] && want=1
	found=$(jq -r '[.verdict, .digest] | @tsv' "$tmp/$file.json" 2>/dev/null)
	if [ -n "$found" ] && [ "${found##*	}" != "$digest" ]; then
		changed "$(case_of "$file")" "run $file: digest ${found##*	}; stored: $digest"
		[[ $file == *.fail.toml ]] && [ $rc -le 1 ] && return # another run need not fail
	fi
	if [ $rc != $want ] || [ "${found%%	*}" != "$verdict" ]; then
		bad "$dir: run $file: exit $rc, ${found:-$(head -3 "$tmp/err")}; stored: $verdict"
	fi
}

check_trace() { # FILE
	check_replay "$(case_of "$1")" "$MESHSIM" "$1"
	[[ $1 == *.toml ]] || "$MESHSIM" diff "$1" "$1" >"$tmp/err" 2>&1 || bad "$dir: diff $1 $1: $(head -3 "$tmp/err")"
}

check_questions() { # TRACE: of any engine, it tells the state of the mesh and why one node trusts another
	local nodes at=1s result=${1%%.*}.json
	[ -f "$result" ] && at=$(jq '[.sim_ns, 1e9] | min' "$result")ns # the run may be shorter
	[[ $1 == *.jsonl ]] && at=$(head -1 "$1" | jq '.from_ns // 0')ns
	"$MESHSIM" inspect "$1" --at "$at" --json >"$tmp/state" 2>"$tmp/err" || { bad "$dir: inspect $1: $(head -3 "$tmp/err")"; return; }
	mapfile -t nodes < <(jq -r '.nodes[:2][].id' "$tmp/state")
	[[ $1 == *.jsonl ]] && mapfile -t nodes < <(head -1 "$1" | jq -r '.names[:2][]') # it may hold one node only
	"$MESHSIM" explain "$1" --trust "${nodes[@]}" --json 2>"$tmp/err" | jq -e '.answer | length > 0' >/dev/null ||
		bad "$dir: explain $1 --trust ${nodes[*]}: $(head -3 "$tmp/err")"
}

check_trust() { # both commands find in trust.jsonl.zst what the stored result has
	local end node peer
	end=$(jq .sim_ns trust.json)ns
	"$MESHSIM" inspect trust.jsonl.zst --at "$end" --json >"$tmp/state" 2>"$tmp/err"
	jq -e --slurpfile state "$tmp/state" 'def told: [.digest, .events, .metrics.trust.transitions, .metrics.copies];
		told == ($state[0] | told)' trust.json >/dev/null || bad "$dir: inspect trust.jsonl.zst does not agree with trust.json"
	read -r node peer < <(jq -r 'first(.nodes[] | .id as $id | .handshakes[] | select(.trust == "blocked") | "\($id) \(.peer)")' "$tmp/state")
	"$MESHSIM" explain trust.jsonl.zst --trust "$node" "$peer" 2>&1 | grep 'blocked since' >/dev/null ||
		bad "$dir: explain trust.jsonl.zst does not say why $node blocks $peer"
}

lost_from() { comm -23 <(flat "$2" "$1") <(flat "$2" "$tmp/${1%.json}.toml.json") | head -5; } # RESULT WITH_VALUES

check_result() { # RESULT
	local lost
	lost=$(lost_from "$1" false)
	[ -z "$lost" ] || { bad "$dir: keys of $1 that are gone or changed: $lost"; return; }
	[ "$stored_engine" -ge 4 ] || return # earlier results have metrics whose definitions were since corrected
	lost=$(lost_from "$1" true)
	[ -z "$lost" ] || changed "$(case_of "$1")" "values of $1 that have changed: $lost"
}

shopt -s nullglob
cd "$dir" || exit 2
while IFS=$'\t' read -r file verdict digest; do
	[[ $file == \#* ]] || check_run "$file" "$verdict" "$digest"
done <digests.tsv
for file in *.jsonl.zst *.jsonl *.mtrace *.fail.toml; do check_trace "$file"; done
for file in *.jsonl.zst *.jsonl *.mtrace; do check_questions "$file"; done
[ ! -f trust.toml ] || check_trust
for file in *.json; do
	[ ! -f "${file%.json}.toml" ] || check_result "$file"
done
[ $failed = 0 ] && echo "ok   $dir"
exit $failed
