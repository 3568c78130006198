package assemble

import (
	"slices"
	"sync"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trust"
)

// ClosureWork limits the mesh size for which the closure is computed, in steps per round.
// The limit takes some tenths of a second.
const ClosureWork = 1 << 22

// Closure computes who comes to trust whom in a run without faults that is long enough.
// In any run it is an upper bound, as long as nobody deceives: adversaries count as honest.
// It assumes that nodes meet if an operator makes one forgive the other.
func Closure(s *schema.Scenario) (*trust.Closure, error) {
	m, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	b := &Builder{Scenario: s.WithDefaults(), Mesh: m}
	return trust.ComputeClosure(b.Premises()), nil
}

// unverifiable returns a test of whether the closure rules out that a node comes to trust a peer.
// It returns nil if the closure is too costly, or doesn't cover all statements of honest nodes.
func (b *Builder) unverifiable() func(node, peer sim.NodeID) bool {
	s, n := b.Scenario, int64(len(b.Mesh.Nodes))
	work := int64(len(s.Knowledge.Facts))
	if s.Trust.Introductions != "none" {
		work += n
	}
	mistaken := slices.ContainsFunc(s.Knowledge.Facts, func(f schema.Fact) bool {
		_, wrong := b.believers(&f)
		return len(wrong) > 0
	})
	submits := slices.ContainsFunc(s.Actions, func(a schema.Action) bool { _, is := a.Kind.(schema.Submit); return is })
	ownRule := b.Options.NewTrust != nil // it may trust more peers than the closure does
	if n*n*work > ClosureWork || ownRule || mistaken || submits || b.mayRaiseAnyFact() {
		return nil
	}
	// Most runs never ask.
	closure := sync.OnceValue(func() *trust.Closure { return trust.ComputeClosure(b.Premises()) })
	return func(node, peer sim.NodeID) bool { return closure().Level(node, peer) == trust.Probing }
}

// Premises returns what decides who can come to trust whom, assuming a long run without
// faults in which every message arrives.
func (b *Builder) Premises() *trust.ClosureInput {
	s, n := b.Scenario, len(b.Mesh.Nodes)
	p := &trust.ClosureInput{
		Nodes: n,
		Rules: trust.Rules{Local: s.Trust.Verify != "quorum", Mode: introductionModes[s.Trust.Introductions], Hops: int(s.Trust.IntroductionHops)},
	}
	if s.Trust.Verify != "local" {
		p.Rules.Quorum = int(s.Trust.Quorum)
	}
	for _, f := range s.Knowledge.Sorted() {
		right, wrong := b.believers(&f)
		p.Facts = append(p.Facts, trust.Fact{Right: b.Mesh.WithSuccessors(right), Wrong: b.Mesh.WithSuccessors(wrong)})
	}
	for node := range sim.NodeID(n) {
		p.Anchors = append(p.Anchors, b.anchors(node))
		if s.Handshake.Auto == "all" {
			for peer := range node {
				p.Meetings = append(p.Meetings, [2]sim.NodeID{node, peer})
			}
		}
	}
	if s.Handshake.Auto == "neighbours" {
		for _, l := range b.Mesh.Links {
			p.Meetings = append(p.Meetings, [2]sim.NodeID{l.From, l.To})
		}
	}
	for i := range s.Traffic {
		if _, is := s.Traffic[i].Kind.(schema.Handshakes); is {
			for _, x := range b.Proposals(i, nil) {
				p.Meetings = append(p.Meetings, [2]sim.NodeID{x.From, x.To})
			}
		} else if facts, is := s.Traffic[i].Kind.(schema.Facts); is {
			p.Proposals = append(p.Proposals, b.Proposals(i, s.Knowledge.About(facts.Domain))...)
		}
	}
	for _, a := range ExpandActions(s.Actions, b.Mesh) {
		switch k := a.Kind.(type) {
		case schema.Introduce:
			p.Introductions = append(p.Introductions, trust.IntroductionOf{By: b.nodeID(a.Node), To: b.nodeID(k.Peer), Subject: b.nodeID(k.Subject)})
		case schema.Override: // an override starts a handshake
			p.Meetings = append(p.Meetings, [2]sim.NodeID{b.nodeID(a.Node), b.nodeID(k.Peer)})
		}
	}
	return p
}

// introductionModes maps the values of trust.introductions.
var introductionModes = map[string]trust.Introducing{"none": trust.IntroduceNone, "tell": trust.IntroduceTell, "meet": trust.IntroduceMeet}

// Proposals returns the facts that an entry of the traffic sends, for each pair of source
// and destination.
func (b *Builder) Proposals(i int, facts []int) (all []trust.Proposal) {
	d := b.Demand(i)
	for _, from := range d.From {
		for _, to := range d.To {
			if from != to {
				all = append(all, trust.Proposal{From: from, To: to, Facts: facts})
			}
		}
	}
	return all
}
