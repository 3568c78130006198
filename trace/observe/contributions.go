package observe

import (
	"meshsim/sim"
	"meshsim/trace"
)

// TrustOfPair returns what one node's opinion of a peer adds to the trust metrics that describe
// the present: Levels, FalseBlocked, Met, MetLiars, MissedLiars, DistrustNS.Censored and
// the counts of attackers.
func (m *Metrics) TrustOfPair(node, peer sim.NodeID) trace.TrustSummary {
	p := *m.peers // a copy, which counts nothing but this pair
	p.trust, p.levels, p.distrust.open = trace.TrustSummary{}, [trace.TrustCount]int64{}, openWork{}
	p.exposure, p.holders = exposure{trustedPeers: p.trustedPeers, blockers: p.blockers}, nil
	p.count(node, peer, +1)
	defer p.count(node, peer, -1) // trustedPeers and blockers are shared with the original
	s := p.counts(trace.TrustSummary{})
	s.Levels.Unknown = 0
	if !p.dishonest[node] && !p.dishonest[peer] && s.Levels == (trace.TrustLevels{}) {
		s.Levels.Unknown = 1
	}
	isRunningAndHonest := p.up[node] && !p.dishonest[node]
	if isRunningAndHonest && p.dishonest[peer] && p.isJudged(peer) {
		s.AttackerPairs = 1
	}
	s.DistrustNS.Censored = p.distrust.open.len()
	return s
}

// MemoryOfNode returns the memory metrics as if only one node ran. It reports false for a node
// that they leave out. SyncLatencyNS has only the censored case, if there is one.
func (m *Metrics) MemoryOfNode(node sim.NodeID) (trace.MemorySummary, bool) {
	s, n := *m.memory, &m.memory.nodes[node] // a copy, which counts nothing but this node
	s.up, s.held, s.sync.open, s.lacking = 0, 0, openWork{}, openWork{}
	s.count(n, +1)
	var sum trace.MemorySummary
	s.fill(&sum, m.cfg.Grace, m.readingTime())
	sum.SyncLatencyNS.Censored = s.sync.summary(m.cfg.Grace, m.readingTime()).Censored
	return sum, n.up
}
