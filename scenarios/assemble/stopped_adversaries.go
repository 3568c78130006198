package assemble

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// stoppedAdversaries returns those that a lasting failure of [each_failure] crashes, or cuts off from all honest nodes,
// before they can act.
func (b *Builder) stoppedAdversaries(liars []observe.Liar, graph func() *forwarding.Graph) (stopped []sim.NodeID) {
	if len(liars) == 0 || b.Options.WithoutFaults {
		return nil
	}
	begins := clock.Never
	isCut := map[netmodel.Ends]bool{}
	for _, f := range b.Faults {
		for _, o := range f.Outages {
			if !outage.IsFailureFault(f.Name) || o.Until != clock.Never {
				continue
			}
			if impact := world.ImpactOf(o.Effect, graph()); impact.Harm.Cuts() {
				begins = min(begins, o.At)
				for _, link := range impact.AllLinks(graph()) {
					isCut[link] = true
				}
			}
		}
	}
	if begins == clock.Never {
		return nil
	}
	for _, l := range liars {
		if l.Start >= begins && !b.reachesHonestNode(l.Node, graph(), isCut) {
			stopped = append(stopped, l.Node)
		}
	}
	return stopped
}

func (b *Builder) reachesHonestNode(from sim.NodeID, graph *forwarding.Graph, isCut map[netmodel.Ends]bool) bool {
	reached := []sim.NodeID{from}
	for i := 0; i < len(reached); i++ {
		if b.behaviour[reached[i]] == nil {
			return true
		}
		for _, l := range graph.Out(reached[i]) {
			if !isCut[netmodel.Ends{From: l.From, To: l.To}] && !slices.Contains(reached, l.To) {
				reached = append(reached, l.To)
			}
		}
	}
	return false
}
