#!/bin/sh
# Measures the defences of docs/trust/attacks-and-defences.md, and writes its chart, attacks.svg, to the current folder.
# It needs meshsim on the PATH. SEEDS selects other seeds.
#
# The ideal detector also stops attackers' flows, so the extra bytes of the routing defences come from
# this test, whose flows are honest:
#
#   go test -tags full ./tests/features -run AdaptiveReach -v -reach-seeds 30
set -eu
small_world=$(dirname "$0")/../../tests/features/testdata/adaptive/small-world.toml

sweep() { meshsim sweep --seeds "${SEEDS:-1..30}" --set 'expect=[]' --metric links.bytes "$@"; }
route() { sweep "$small_world" --metric traffic.connected.delivery_ratio "$@"; }
both='routing.strategy=shortest_path,adaptive'

route -o blackhole --vary $both
route -o grayhole --vary $both --set 'adversary[0].behaviour=grayhole' --set 'adversary[0].share=50%'
# The ideal detector blocks every attacker before it can act.
route -o ideal --set routing.strategy=shortest_path --set 'allow_warnings=["idle"]' \
	--set 'action=[{at="0s",kind="block",node="honest",peer="adversaries"}]'
route -o sinkhole --vary $both,distance_vector --set 'adversary[0].behaviour=sinkhole' \
	--vary 'adversary[0].nodes.random=0%,10%,20%,30%,40%'
sed 's/Adversary\[0\] nodes random/Sinkholes/g' sinkhole/plots/traffic.connected.delivery_ratio.svg >attacks.svg
route -o random --vary $both --vary 'adversary[0].behaviour=blackhole,sinkhole' \
	--set 'traffic=[{from="*",rate="1/s"}]'

# The limit of 1000/s stands for none, because the flooder never reaches it.
sweep rate-limit --vary routing.rate_limit=1000/s,50/s --metric traffic.flows.outbound.delivery_ratio
sweep on-off-liar --vary trust.strikes=0,3 --metric trust.trusted_liars
sweep whitewashing --vary trust.min_age=0s,20s --metric trust.trusted_liars
sweep sybils --vary trust.min_age=0s,45s,90s --metric claims.false_accepted --metric claims.decision_ns.mean
sweep collusion --vary trust.quorum=2,3,4 --vary 'adversary[0].nodes=n5..n7,n3..n7' \
	--set 'knowledge.facts[1].known_by=n1..n7' --metric claims.false_accepted
