package campaign

import (
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle"
	"meshsim/scenarios/campaign/internal/swarm"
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
type situation struct{ state, event oracle.Happening }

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

// add counts the situations of a run.
func (s *steering) add(c *Case) {
	n := len(c.Mesh.Nodes)
	states := make([]oracle.Happening, n*n)
	oracle.EachHappening(c, func(e *trace.Event, event oracle.Happening, peer sim.NodeID) {
		state := &states[int(e.Node)*n+int(peer)]
		m := s.reached[situation{*state, event}]
		if m == nil {
			m = &moment{scenario: c.Scenario, at: time.Duration(e.T), node: c.Mesh.Nodes[e.Node].ID, peer: c.Mesh.Nodes[peer].ID}
			s.reached[situation{*state, event}], s.moments = m, append(s.moments, m)
		}
		m.count++
		*state = event
	})
}

// aim returns the next scenario, or nil if no situation is left.
func (s *steering) aim(injector swarm.Injector) *scenarios.Scenario {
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
	m := rarest[injector.Choose(len(rarest))]
	m.aimedAt = true
	return injector.Inject(m.scenario, m.at, m.node, m.peer)
}
