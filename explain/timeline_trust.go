package explain

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/trust"
	"slices"
)

// TrustStats is how trust changes in a phase, as honest nodes see it.
type TrustStats struct {
	Gained      int64       // times that a node began to trust a peer
	First, Last TrustChange // of these
	Faded       int64       // times that a level fell because of silence

	AllHonest bool       // the scenario has no adversaries
	Pairs, Of int64      // ordered pairs with trust at the end of the phase, and all ordered pairs
	Everyone  bool       // all pairs have trust at the end of the phase
	Since     clock.Time // if so, without interruption since then

	Suspects []Suspect // in order of the first doubt or warning
}

// TrustChange is when one node changed its trust in another, and why.
type TrustChange struct {
	T          clock.Time
	Node, Peer string
	Why        string
}

// Suspect is a node that others stop trusting in a phase, or are warned about.
type Suspect struct {
	Name   string
	Honest bool

	Doubts       int64 // times that its level fell, but not to blocked
	FirstDoubt   TrustChange
	Blocks       int64       // times that a node blocked it
	First, Last  TrustChange // of these
	By           []Count
	Warnings     int64       // received
	FirstWarning TrustChange // Peer: who warns
	Warners      []string    // who warns, in order

	Blockers, Of int64 // honest nodes that block it at the end of the phase, and all others that are honest
}

// trustTracker follows who trusts whom.
type trustTracker struct {
	*eventFormatter
	levels        *observe.Peers
	dishonest     []bool
	honest        int64
	trustedPairs  int64      // honest nodes, each with a peer that it trusts
	allTrustSince clock.Time // since when all of them trust everyone; Never: they don't
}

const (
	trusted = trace.Trust(trust.Trusted)
	blocked = trace.Trust(trust.Blocked)
)

func newTrustTracker(s *eventFormatter, anchors observe.Anchors, dishonest []sim.NodeID) trustTracker {
	y := trustTracker{
		eventFormatter: s, levels: observe.NewPeers(observe.MetricsConfig{Nodes: len(s.names), Anchors: anchors, Dishonest: dishonest}),
		dishonest: make([]bool, len(s.names)), honest: int64(len(s.names) - len(dishonest)), allTrustSince: clock.Never,
	}
	for _, liar := range dishonest {
		y.dishonest[liar] = true
	}
	for id := range s.names {
		y.trustedPairs += y.countTrusted(sim.NodeID(id))
	}
	y.updateAllTrust(0)
	return y
}

// countTrusted returns how many peers an honest node trusts; 0 for an adversary.
func (y *trustTracker) countTrusted(node sim.NodeID) (n int64) {
	for peer := range y.dishonest {
		if !y.dishonest[node] && y.levels.Level(node, sim.NodeID(peer)) == trusted {
			n++
		}
	}
	return n
}

// totalPairs is the number of ordered pairs of an honest node and another node.
func (y *trustTracker) totalPairs() int64 { return y.honest * int64(len(y.names)-1) }

// updateAllTrust updates since when everyone trusts everyone.
func (y *trustTracker) updateAllTrust(t clock.Time) {
	if y.trustedPairs < y.totalPairs() {
		y.allTrustSince = clock.Never
	} else if y.allTrustSince == clock.Never {
		y.allTrustSince = t
	}
}

// record counts an event in its phase.
func (y *trustTracker) record(c *phaseBuilder, e *trace.Event) {
	if e.Kind == trace.Warned && !y.dishonest[e.Node] {
		y.countWarning(c.suspect(y, e.Subject), e)
	}
	if !y.levels.Reads(e.Kind) {
		return
	}
	switch e.Kind {
	case trace.NodeUp: // it may have forgotten everyone
		y.trustedPairs -= y.countTrusted(e.Node)
		y.levels.Emit(e)
		y.trustedPairs += y.countTrusted(e.Node)
	case trace.TrustUpdated:
		y.levels.Emit(e)
		if !y.dishonest[e.Node] {
			y.countChange(c, e)
		}
	}
	y.updateAllTrust(e.T)
}

// countChange counts a change of trust at an honest node.
func (y *trustTracker) countChange(c *phaseBuilder, e *trace.Event) {
	t := &c.Trust
	if e.From == trusted {
		y.trustedPairs--
	}
	if e.To == trusted {
		y.trustedPairs++
	}
	switch {
	case e.From == e.To:
	case e.To == trusted:
		t.Last = y.describeChange(e)
		if t.Gained++; t.Gained == 1 {
			t.First = t.Last
		}
	case evidenceKind(e) == "decay":
		t.Faded++
	case e.To == blocked:
		s := c.suspect(y, e.Peer)
		s.Last = y.describeChange(e)
		if s.Blocks++; s.Blocks == 1 {
			s.First = s.Last
		}
		s.By = increment(s.By, evidenceKind(e))
	case e.From == trusted:
		s := c.suspect(y, e.Peer)
		if s.Doubts++; s.Doubts == 1 {
			s.FirstDoubt = y.describeChange(e)
		}
	}
}

// countWarning counts a warning received by an honest node.
func (y *trustTracker) countWarning(s *Suspect, e *trace.Event) {
	who := y.name(e.Peer)
	if s.Warnings++; s.Warnings == 1 {
		s.FirstWarning = TrustChange{T: e.T, Node: y.name(e.Node), Peer: who}
	}
	if slices.Contains(s.Warners, who) {
		return
	}
	s.Warners = append(s.Warners, who)
}

func (y *trustTracker) describeChange(e *trace.Event) TrustChange {
	return TrustChange{e.T, y.name(e.Node), y.name(e.Peer), y.describeEvidence(e, "")}
}

// suspect returns the entry for a suspect, valid until the next call.
func (c *phaseBuilder) suspect(y *trustTracker, who sim.NodeID) *Suspect {
	i, known := c.suspects[who]
	if !known {
		i = len(c.Trust.Suspects)
		c.suspects[who] = i
		c.Trust.Suspects = append(c.Trust.Suspects, Suspect{Name: y.name(who), Honest: !y.dishonest[who]})
	}
	return &c.Trust.Suspects[i]
}

// endPhase records who trusts and blocks whom at the end of a phase.
func (y *trustTracker) endPhase(c *phaseBuilder) {
	c.Trust.AllHonest = y.honest == int64(len(y.names))
	c.Trust.Pairs, c.Trust.Of = y.trustedPairs, y.totalPairs()
	if c.Trust.Everyone = y.allTrustSince != clock.Never; c.Trust.Everyone {
		c.Trust.Since = y.allTrustSince
	}
	for who := range y.dishonest {
		i, known := c.suspects[sim.NodeID(who)]
		if !known {
			continue
		}
		s := &c.Trust.Suspects[i]
		for node := range y.dishonest {
			if y.dishonest[node] || node == who {
				continue
			}
			s.Of++
			if y.levels.Level(sim.NodeID(node), sim.NodeID(who)) == blocked {
				s.Blockers++
			}
		}
	}
}
