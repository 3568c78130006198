#!/bin/sh
# Measures the trust rules of docs/trust/attacks-and-defences.md, and writes its chart, trust-rules.svg, to the current folder.
# It needs meshsim on the PATH. Its arguments are passed to every sweep.
set -eu
here=$(dirname "$0")
export MESHSIM_SEEDS=9001..9003 # a variable, so that --seeds can override it

models() {
	meshsim sweep "$here/liars.toml" --vary trust.model=state_machine,beta \
		--metric trust.false_positive_ratio --metric trust.trusted_ratio \
		--metric trust.detection_ratio --metric trust.distrust_ns.mean "$@"
}
models -o mistakes --vary 'knowledge.facts[*].wrong_at.random=0%,4%,10%' "$@"
sed 's/Knowledge facts\[\*\] wrong at random/Nodes mistaken about each fact/g' \
	mistakes/plots/trust.false_positive_ratio.svg >trust-rules.svg
models -o rare-lies --set 'adversary[0].every=5s' "$@"
models -o whitewashing --set 'adversary=[{nodes={random=3}, behaviour="lie", at="6s", rejoin_after="4s", rejoins=5}]' "$@"

votes() {
	meshsim sweep "$here/sybils.toml" --vary trust.votes=all,disjoint --metric links.bytes \
		--metric 'false_ratio=claims.false_accepted / claims.false_received' \
		--metric 'true_ratio=(claims.accepted - claims.false_accepted) / (claims.received - claims.false_received)' "$@"
}
votes -o sybils "$@"
votes -o tree --set 'topology={kind="scale_free", nodes=50, attach=1}' --set 'adversary[0].count=2' "$@"
votes -o colluders --set 'adversary=[{nodes=["n7","n16","n27","n36","n44"], behaviour="lie", domain="false", collude=true}]' "$@"
