package campaign

import (
	"cmp"
	"fmt"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Steering: a close-up runs again with one more fault, at the moment of its rarest situation.
// Up to then it is the same run. A run that reaches something new is aimed at in turn, which
// puts second faults over first ones. Each seed steers by its own runs only, so that it can be
// repeated alone, with any number of workers or shards.

// aimedRuns is how many such runs a campaign makes for each seed.
const aimedRuns = 3

// situation is a pair of state and event: what last happened between a node and a peer, and
// what happens now.
type situation struct{ state, event happening }

type happening struct {
	kind trace.Kind
	what string // type of message, or reason
}

// moment is the first occurrence of a situation.
type moment struct {
	scenario   *scenarios.Scenario
	at         time.Duration
	node, peer string
	count      int // of all occurrences
	aimedAt    bool
}

// steering is what the close-ups of a seed have reached.
type steering struct {
	reached map[situation]*moment
	moments []*moment // in the order in which they were reached
}

// happeningOf returns what an event means for a node's dealings with a peer; NoNode if nothing.
func happeningOf(e *trace.Event) (happening, sim.NodeID) {
	if to, ok := says(e); ok {
		return happening{e.Kind, e.Type}, to
	}
	switch from, ok := heard(e); {
	case ok:
		return happening{e.Kind, e.Type}, from
	case e.Kind == trace.EnvelopeDropped && e.Reason.ByHandler():
		return happening{e.Kind, e.Reason.String()}, e.Origin
	case e.Kind.OfEnvelope():
		return happening{}, sim.NoNode
	}
	return happening{e.Kind, cmp.Or(e.Why, e.By, e.State)}, e.Peer
}

// add counts the situations of a run.
func (s *steering) add(c *Case) {
	n := len(c.Mesh.Nodes)
	states := make([]happening, n*n)
	c.record.follow(func(e *trace.Event) *objection {
		event, peer := happeningOf(e)
		if peer < 0 || peer == e.Node {
			return nil
		}
		state := &states[int(e.Node)*n+int(peer)]
		m := s.reached[situation{*state, event}]
		if m == nil {
			m = &moment{scenario: c.Scenario, at: time.Duration(e.T), node: c.name(e.Node), peer: c.name(peer)}
			s.reached[situation{*state, event}], s.moments = m, append(s.moments, m)
		}
		m.count++
		*state = event
		return nil
	})
}

// aim returns the next scenario, or nil if no situation is left.
func (s *steering) aim(d *draws) *scenarios.Scenario {
	var rarest []*moment
	for _, m := range s.moments {
		switch {
		case m.aimedAt || m.at >= m.scenario.Duration*3/4: // too late to see what follows
		case len(rarest) == 0 || m.count < rarest[0].count:
			rarest = append(rarest[:0], m)
		case m.count == rarest[0].count:
			rarest = append(rarest, m)
		}
	}
	if len(rarest) == 0 {
		return nil
	}
	m := pick(d, rarest...)
	m.aimedAt = true
	next, nodes := m.scenario.Clone(), schema.NodeList{pick(d, m.node, m.peer)}
	lasts := pick(d, d.duration(time.Millisecond, 60*time.Millisecond), d.duration(time.Millisecond, next.Duration/2)) // a lost answer, or a long silence
	next.Faults = append(next.Faults, schema.Fault{
		Name: fmt.Sprintf("aimed%d", len(next.Faults)+1), At: m.at + 1, Until: m.at + lasts,
		Kind: pick[schema.FaultKind](d, schema.Isolate{Nodes: nodes}, schema.NodeCrash{Nodes: nodes, Lose: d.word(words("fault.crash.lose"))}),
	})
	next.Duration = min(next.Duration, m.at+lasts+next.Duration/4) // the rest would be much as before
	return next
}
