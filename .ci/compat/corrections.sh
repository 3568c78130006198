# Sourced by the checks, which set $engine to the engine under test and $stored_engine to the one
# that wrote their files.
corrections=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/corrections.tsv

# changed CASE DETAIL: reports a digest, or a value that depends on one, that is not as stored.
# That is a failure unless the engine was raised and corrections.tsv gives a reason for CASE.
changed() {
	if [ "$engine" -gt "$stored_engine" ] &&
		awk -F'\t' -v name="$1" '$1 == name && $2 ~ /[^ ]/ { found = 1 } END { exit !found }' "$corrections"; then
		echo "$1" >>"${COMPAT_CORRECTED:-/dev/null}" # check reports the lines that no case needed
	else
		echo "FAIL $1: $2"
		failed=1
	fi
}

# check_replay CASE MESHSIM FILE: the file replays as "same". If a correction has changed its run,
# replay must refuse it and name the commit that can repeat it.
check_replay() {
	local said status=0
	said=$("$2" replay "$3" 2>&1 </dev/null) || status=$?
	if [ $status = 2 ] && grep -qE 'commit.* [0-9a-f]{7}' <<<"$said"; then
		changed "$1" "$said"
	elif [ $status != 0 ] || ! grep -q '^same' <<<"$said"; then
		echo "FAIL $1: replay: exit $status: ${said:0:300}"
		failed=1
	fi
}
