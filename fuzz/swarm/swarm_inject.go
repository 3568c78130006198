package swarm

import (
	"fmt"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Injector makes the random choices for the faults that a campaign adds to the close-ups of a seed.
type Injector struct{ draws *draws }

// NewInjector returns the injector for a seed.
func NewInjector(seed sim.Seed) Injector { return Injector{generator{seed}.drawsFor("aim")} }

// Choose returns a number from 0 to n−1.
func (in Injector) Choose(n int) int { return in.draws.below(n) }

// Inject returns a copy of s in which the node or its peer crashes or is isolated right after at.
// A crash may be followed by a second one that loses something else.
func (in Injector) Inject(s *schema.Scenario, at time.Duration, node, peer string) *schema.Scenario {
	d := in.draws
	next, nodes := s.Clone(), schema.NodeList{pick(d, node, peer)}
	lasts := pick(d, d.duration(time.Millisecond, 60*time.Millisecond), d.duration(time.Millisecond, next.Duration/2)) // a lost response, or a long silence
	next.Faults = append(next.Faults, schema.Fault{
		Name: fmt.Sprintf("aimed%d", len(next.Faults)+1), At: at + 1, Until: at + lasts,
		Kind: pick[schema.FaultKind](d, schema.Isolate{Nodes: nodes}, schema.NodeCrash{Nodes: nodes, Lose: d.word(words("fault.crash.lose"))}, schema.NodeCrash{Nodes: nodes, Lose: anotherLoss(d, "")}),
	})
	if crash, is := next.Faults[len(next.Faults)-1].Kind.(schema.NodeCrash); is && d.chance(40) { // again, while the protocols recover
		at += lasts + d.duration(time.Millisecond, pick(d, 60*time.Millisecond, next.Duration/8))
		lasts, crash.Lose = d.duration(time.Millisecond, 60*time.Millisecond), anotherLoss(d, crash.Lose)
		next.Faults = append(next.Faults, schema.Fault{Name: fmt.Sprintf("aimed%d", len(next.Faults)+1), Kind: crash, At: at, Until: at + lasts})
	}
	if len(next.Mobility) == 0 && len(topology.Planned(next)) == 0 { // a shorter run may lack links that faults name
		next.Duration = at + lasts + next.Duration/4 // time to recover; the rest would mostly repeat the original run
	}
	repeatTraffic(next, d, at+lasts)
	return next
}
