package run

import (
	"meshsim/netmodel/graph"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// pretrustShare is the weight of the pre-trusted nodes in EigenTrust. In PageRank, where
// all nodes are pre-trusted, it is the usual probability of a random jump.
const pretrustShare = 1 - graph.Damping

// TrustRanks shows how the nodes of a mesh judge each other at some time. It is for
// observers; no node uses it. Ranks are sorted from the highest, and are based on who
// trusts whom, with equal weights.
type TrustRanks struct {
	Levels     trace.TrustLevels `json:"levels"`     // number of ordered pairs per level, adversaries included
	EigenTrust []graph.Rank      `json:"eigentrust"` // anchors are pre-trusted, or all nodes if there are none
	PageRank   []graph.Rank      `json:"pagerank"`   // all nodes are pre-trusted
	Reputation []graph.Rank      `json:"reputation"` // graph.BetaReputation: good counts nodes that trust the node, bad those that block it

	levels [][]trace.Trust // by node and peer
}

// Level returns a node's trust in a peer. r must come from RankTrust, since JSON omits the pairs.
func (r *TrustRanks) Level(node, peer sim.NodeID) trace.Trust { return r.levels[node][peer] }

// RankTrust ranks nodes by their trust levels. anchors are the nodes that others trust
// from the start; there may be none.
func RankTrust(ids []string, level func(node, peer sim.NodeID) trace.Trust, anchors []sim.NodeID) *TrustRanks {
	r := &TrustRanks{}
	trusts := make([][]graph.Opinion, len(ids))
	good, bad := make([]int, len(ids)), make([]int, len(ids))
	for node := range ids {
		r.levels = append(r.levels, make([]trace.Trust, len(ids)))
		for peer := range ids {
			if node == peer {
				continue
			}
			r.levels[node][peer] = level(sim.NodeID(node), sim.NodeID(peer))
			switch trust.Level(r.levels[node][peer]) {
			case trust.Unknown:
				r.Levels.Unknown++
			case trust.Probing:
				r.Levels.Probing++
			case trust.Trusted:
				r.Levels.Trusted++
				good[peer]++
				trusts[node] = append(trusts[node], graph.Opinion{Of: peer, Value: 1})
			case trust.Blocked:
				r.Levels.Blocked++
				bad[peer]++
			}
		}
	}
	pretrust, reputation := make([]float64, len(ids)), make([]float64, len(ids))
	for _, a := range anchors {
		pretrust[a] = 1
	}
	for i := range ids {
		reputation[i] = graph.BetaReputation(good[i], bad[i])
	}
	r.EigenTrust = graph.Ranked(ids, graph.EigenTrust(trusts, pretrust, pretrustShare))
	r.PageRank = graph.Ranked(ids, graph.EigenTrust(trusts, nil, pretrustShare))
	r.Reputation = graph.Ranked(ids, reputation)
	return r
}
