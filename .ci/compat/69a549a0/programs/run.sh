#!/usr/bin/env bash
# run.sh SRC: builds and runs the tests of this folder, which were written against commit 69a549a0, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
export RAPID_SEED=1 RAPID_CHECKS=50
cp "$here/../stored/hops.toml" stages || exit 1
module
said=$(go test -mod=mod -vet=off -count=1 ./stages 2>&1) || bad "stages: ${said:0:2000}"
first=$((RANDOM * 32768 + RANDOM + 1)) # new seeds, of which Go's test cache has no result
for seed in $first $((first + 1)); do
	said=$(RAPID_SEED=$seed go test -mod=mod -vet=off -run Generator ./stages 2>&1) &&
		[[ $seed = "$first" || $said != *"(cached)"* ]] || bad "stages with RAPID_SEED=$seed: ${said:0:2000}"
done
[ $failed = 0 ] && echo "ok   stages"
exit $failed
