#!/usr/bin/env bash
# run.sh SRC: builds and runs the trust rules of this folder, which were written against commit 7b1116c4, with the
# meshsim in SRC. It compiles with the caller's Go flags. Exit status: 0 all as it was, 1 something is not.
. "$(dirname "$0")/../../module.sh"
module
build patience
cp "$here/../stored/scores.toml" . || exit 1
says 0 'scores: passed' run scores.toml --trace new.mtrace
says 0 'lies=3' export new.mtrace --table trust --to csv
says 1 'the liar is blocked' run scores-1.fail.toml --out out
stored_engine=7
# Both recordings are one case.
for file in scores.mtrace.zst scores-1.fail.toml; do check_replay 7b1116c4/programs "$program" $file; done
build shared
says 0 'fuzz: passed' fuzz --runs 4
[ $failed = 0 ] && echo "ok   patience, shared"
exit $failed
