package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// exposure is the part of Peers that measures how honest nodes treat attackers. An attacker is
// any dishonest node, whether or not its behaviour leaves evidence.
type exposure struct {
	running      int64          // honest nodes
	trustedPeers []trustedPeers // by node
	blockedUnmet int64          // pairs of TrustLevels.Blocked that TrustSummary.Met doesn't count
	blockers     []int64        // by attacker: the running honest nodes that block it
	exposed      int64          // attackers that have a blocker

	eclipse      float64 // TrustSummary.EclipseRatio, unless stale
	eclipseStale bool
}

// trustedPeers counts the peers that a running honest node trusts. A crashed honest peer can't
// outvote anyone, so it is omitted. A crashed attacker is not: it may return.
type trustedPeers struct{ honest, attackers int64 }

func (p *Peers) isJudged(attacker sim.NodeID) bool {
	return !slices.Contains(p.cfg.Stopped, attacker) || p.FirstLie(attacker) != clock.Never
}

// judgedAttackers returns how many attackers the metrics of detection count.
func (p *Peers) judgedAttackers() int64 {
	n := len(p.cfg.Dishonest)
	for _, attacker := range p.cfg.Stopped {
		if !p.isJudged(attacker) {
			n--
		}
	}
	return int64(n)
}

// HasNoAttackerLeft reports whether a failure has kept all attackers from acting; see MetricsConfig.Stopped.
func (p *Peers) HasNoAttackerLeft() bool { return len(p.cfg.Stopped) > 0 && p.judgedAttackers() == 0 }

// countAttacker adds or subtracts a running honest node's opinion of an attacker.
func (p *Peers) countAttacker(node, attacker sim.NodeID, o opinion, sign int64) {
	if o.met {
		p.trust.MetAttackers += sign
	}
	switch o.level {
	case trace.TrustBlocked:
		p.trust.BlockedAttackers += sign
		before := p.blockers[attacker]
		p.blockers[attacker] += sign
		if before == 0 || p.blockers[attacker] == 0 {
			p.exposed += sign
		}
	case trace.TrustTrusted:
		p.trust.TrustedLiars += sign
		p.trustedPeers[node].attackers += sign
		p.eclipseStale = true
	}
}

// countHonest adds or subtracts a running honest node's opinion of an honest peer.
func (p *Peers) countHonest(node, peer sim.NodeID, o opinion, sign int64) {
	up := p.up[peer]
	if !up && o.level != trace.TrustBlocked { // a false block is not undone by the crash of its victim
		return
	}
	p.levels[o.level] += sign
	if up && o.met {
		p.trust.Met += sign
	} else if o.level == trace.TrustBlocked {
		p.blockedUnmet += sign
	}
	if o.level == trace.TrustTrusted {
		p.trustedPeers[node].honest += sign
		p.eclipseStale = p.eclipseStale || p.trustedPeers[node].attackers > 0
	}
}

// fillExposure sets the ratios of a summary whose counts are up to date.
func (p *Peers) fillExposure(s *trace.TrustSummary) {
	if p.eclipseStale {
		p.eclipse, p.eclipseStale = 0, false
		for _, node := range p.holders {
			t := p.trustedPeers[node]
			p.eclipse = max(p.eclipse, trace.Ratio(t.attackers, t.attackers+t.honest))
		}
	}
	s.EclipseRatio = p.eclipse
	attackers := p.judgedAttackers()
	s.AttackerPairs = p.running * attackers
	s.DetectionRatio = trace.Ratio(s.BlockedAttackers, s.AttackerPairs)
	s.ExposedRatio = trace.Ratio(p.exposed, attackers)
	s.FalsePositiveRatio = trace.Ratio(s.FalseBlocked, s.Met+p.blockedUnmet)
}
