#!/usr/bin/env bash
# Does what users have stored still work? Each folder engine-N holds scenarios, traces,
# .fail.toml files and results that were written with engine N.
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Exit status: 0 all works, 1 something does not, 2 this can't be checked. Needs jq.
set -uo pipefail
: "${MESHSIM:?usage: MESHSIM=/path/to/meshsim check.sh}"
command -v jq >/dev/null || { echo "jq is missing" >&2; exit 2; }
MESHSIM=$(realpath "$MESHSIM") || exit 2
cd "$(dirname "$0")" || exit 2
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
engine=$("$MESHSIM" version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
[ -n "$engine" ] || { echo "no engine in: $("$MESHSIM" version)" >&2; exit 2; }
failed=0
bad() { echo "FAIL $*"; failed=1; }

for dir in engine-*; do
	bash ../recorded.sh "stored/$dir" "${dir#engine-}" || failed=1
done
[ -d "engine-$engine" ] || grep -q "^stored_engine=$engine " ../*/check.sh ||
	echo "note: nothing is stored of engine $engine yet; see ../README.md"

# Every verb and flag of ../flags.txt is still there.
flags() { sed -nE 's/^ +(-[a-zA-Z], )?(--[a-z-]+)( .*)?$/\2/p' | sort -u; }
gone=
while read -r verb; do
	if ! "$MESHSIM" $verb --help >"$tmp/help" 2>&1; then
		gone+=" $verb"
		continue
	fi
	old=$(awk -v want="\$ meshsim $verb --help" '/^\$ meshsim /{on = ($0 == want)} on' ../flags.txt | flags)
	gone+=$(comm -23 <(echo "$old") <(flags <"$tmp/help") | sed "s/^/ $verb /" | tr '\n' ,)
done < <(sed -nE 's/^\$ meshsim (.+) --help$/\1/p' ../flags.txt)
if [ -z "$gone" ]; then echo "ok   flags"; else bad "flags that are gone:$gone"; fi
exit $failed
