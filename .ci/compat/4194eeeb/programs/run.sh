#!/usr/bin/env bash
# run.sh SRC: builds and runs the tests of this folder, which were written against commit 4194eeeb, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
export RAPID_SEED=1 RAPID_CHECKS=50
module
said=$(go test -mod=mod -vet=off -count=1 ./ledger 2>&1) || bad "ledger: ${said:0:2000}"
[ $failed = 0 ] && echo "ok   ledger"
exit $failed
