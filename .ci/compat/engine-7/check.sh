#!/usr/bin/env bash
# Do the flags, keys and files that engine 7 added still work? The earlier releases pin the rest.
#
#	MESHSIM=/path/to/meshsim check.sh
#
# Corrections and the exit status are those of ../3e9a8707/check.sh. Needs jq and python3.
stored_engine=7 earlier=""
. "$(dirname "$0")/../release.sh"

[ $failed = 0 ] && echo "ok   commands, flags and stored files of engine 7"
exit $failed
