package selfcheck

import (
	"fmt"
	"slices"
	"time"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/traits"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// maxClosureNodes is the size of the largest mesh that is compared with the closure.
const maxClosureNodes = 10

// closure compares a run's final trust levels with the trust closure: a fixed point computed from
// the nodes' knowledge and handshakes, without simulating messages. The run is a variant with no
// mistaken facts, conflicts or decay, whose links end up clean. It must reach exactly that fixed
// point.
func closure(c *inspection) string {
	if !c.hasClosure() {
		return ""
	}
	return c.compareClosure(c.closureVariant())
}

// compareClosure runs s and compares its final trust levels with the closure.
func (c *inspection) compareClosure(s *schema.Scenario, end *trust.Closure) string {
	last := map[[2]sim.NodeID]*trace.Event{}
	c.RunVariant(s, scenarios.Options{Sinks: []trace.Sink{only{latestTrust(last), []trace.Kind{trace.TrustUpdated}}}})
	for node := range c.Mesh.Nodes {
		for peer := range c.Mesh.Nodes {
			pair := [2]sim.NodeID{sim.NodeID(node), sim.NodeID(peer)}
			level, e := trust.Unknown, last[pair]
			if e != nil {
				level = trust.Level(e.To)
			} else if end.Proof(pair[0], pair[1]).Ground == trust.ByAnchor {
				level = trust.Trusted
			}
			if want := end.Level(pair[0], pair[1]); level != want {
				c.SetEvidence(s, e)
				why := ""
				if p := end.Proof(pair[0], pair[1]); p.Ground != trust.NoGround {
					why = fmt.Sprintf(" (basis: %s)", p.Ground)
				}
				return fmt.Sprintf("after %v with clean links and no false statements, the trust of %s in %s is %s; expected: %s%s; last change: %s",
					s.Duration, c.Name(pair[0]), c.Name(pair[1]), level, want, why, c.Describe(e))
			}
		}
	}
	return ""
}

// latestTrust is a sink that keeps the last trust change of each pair of nodes.
type latestTrust map[[2]sim.NodeID]*trace.Event

// Emit implements trace.Sink.
func (l latestTrust) Emit(e *trace.Event) {
	if e.Kind == trace.TrustUpdated {
		l[[2]sim.NodeID{e.Node, e.Peer}] = oracle.CloneEvent(e)
	}
}

// hasDeception reports whether an adversary lies about facts or peers.
func (c *inspection) hasDeception() bool {
	return slices.ContainsFunc(c.Result.Adversaries, func(a run.AdversaryResult) bool { return slices.Contains(traits.Deceptions, a.Behaviour) })
}

// hasClosure reports whether the closure oracle applies: the mesh is small and connected, its links
// are bidirectional, and its traffic includes facts.
func (c *inspection) hasClosure() bool {
	links, both := c.neighbours()
	n := len(links)
	if c.LinksVary() || c.hasSybils() || n < 2 || n > maxClosureNodes || !both || slices.Contains(distances(links, 0), -1) {
		return false
	}
	return slices.ContainsFunc(c.Scenario.Traffic, func(t schema.Traffic) bool { _, is := t.Kind.(schema.Facts); return is })
}

// closureVariant returns a scenario in which trust reaches the closure, and that closure. Its
// faults affect only links. Lost messages are retried for many rounds, and no backoff is longer
// than all the time before it, so every message has been retried by three times the time at which
// the faults end. After that, each round of the closure takes at most one handshake and one poll of
// all trusted peers, twice the quorum at a time.
func (c *inspection) closureVariant() (*schema.Scenario, *trust.Closure) {
	s, over := c.variant(), c.Scenario.Duration
	oracle.CleanLinks(s)
	setLatencies(s, evenLatency)
	s.Expects, s.Registry, s.Measure, s.Memory, s.Adversaries = nil, oracle.FullRegistry, schema.Measure{}, nil, nil
	s.Session.Enabled = false // facts are retried anyway
	routeBy(s, "shortest_path")
	h, t := &s.Handshake, &s.Trust
	h.Retry, h.Tries, h.Backoff, h.Rounds, h.RetryAfter = 100*time.Millisecond, 3, 200*time.Millisecond, 16, 100*time.Millisecond
	t.Window, t.OnReplay, t.Decay, t.IntroductionExpire, t.IntroductionsMax = time.Hour, "drop", 0, time.Hour, 0
	for i := range s.Knowledge.Facts {
		s.Knowledge.Facts[i].WrongAt = nil
	}
	s.Actions = slices.DeleteFunc(s.Actions, func(a schema.Action) bool { _, is := a.Kind.(schema.Introduce); return !is || a.At > over })
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return !affectsLinksOnly(f.Kind) || f.At >= over })
	for i := range s.Faults {
		s.Faults[i] = oracle.EndedBy(over, s.Faults[i])
	}
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool {
		_, facts := t.Kind.(schema.Facts)
		_, handshakes := t.Kind.(schema.Handshakes)
		return !facts && !handshakes
	})
	for i := range s.Traffic { // send everything once to every node; nodes retry by themselves
		t := &s.Traffic[i]
		t.To, t.Count, t.Stop, t.Start = schema.Target{How: schema.ToEach}, 1, 0, min(t.Start, over)
		t.Rate, t.Interval = 0, over/time.Duration(len(s.Knowledge.Facts)+1)+1
		if _, facts := t.Kind.(schema.Facts); facts {
			t.Count, t.Arrivals = int64(len(s.Knowledge.Facts)), "periodic"
		}
	}
	end := must(assemble.Closure(s))
	n, rounds := len(c.Mesh.Nodes), 1
	for node := range sim.NodeID(n) {
		for peer := range sim.NodeID(n) {
			rounds = max(rounds, end.Proof(node, peer).Round+1)
		}
	}
	polls := n/int(2*t.Quorum) + 2
	s.Duration = 6*over + time.Duration(rounds)*(time.Second+t.MinAge+time.Duration(polls)*t.VerifyTimeout)
	return s, end
}

// affectsLinksOnly reports whether a fault only loses or delays messages.
func affectsLinksOnly(k schema.FaultKind) bool {
	switch k.(type) {
	case schema.Partition, schema.Isolate, schema.LinkDown, schema.Flap, schema.Swizzle, schema.Clog:
		return true
	}
	return false
}
