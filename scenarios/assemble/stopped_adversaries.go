package assemble

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// stoppedAdversaries returns those that a fault with StopsAdversaries crashes, or cuts off from all honest nodes, and
// that can act only by lying. The run shows whether they do; see observe.MetricsConfig.Stopped.
// If the fault is permanent, it also sets their CutOffAt.
func (b *Builder) stoppedAdversaries(liars []observe.Liar, graph func() *forwarding.Graph) (stopped []sim.NodeID) {
	if len(liars) == 0 || b.Options.WithoutFaults {
		return nil
	}
	begins, ends := clock.Never, clock.Never
	isCut := map[netmodel.Ends]bool{}
	for _, f := range b.Faults {
		if !slices.ContainsFunc(b.Scenario.Faults, func(g schema.Fault) bool { return g.StopsAdversaries && g.Name == f.Name }) {
			continue
		}
		for _, o := range f.Outages {
			if impact := world.ImpactOf(o.Effect, graph()); impact.Harm.Cuts() {
				begins, ends = o.At, o.Until // all parts of a failure have the same times
				for _, link := range impact.AllLinks(graph()) {
					isCut[link] = true
				}
			}
		}
	}
	if len(isCut) == 0 {
		return nil
	}
	mayActUnseen := func(a *schema.Adversary) bool {
		outlasts := ends != clock.Never && (a.Ends() == 0 || clock.Time(a.Ends()) > ends)
		return ExposedBy(a.Behaviour) == "" && (clock.Time(a.Begins()) < begins || outlasts)
	}
	for i, l := range liars {
		if !slices.ContainsFunc(b.behaviour[l.Node], mayActUnseen) && !b.reachesHonestNode(l.Node, graph(), isCut) {
			stopped = append(stopped, l.Node)
			if ends == clock.Never { // after a repair, a session or store may deliver the lie
				liars[i].CutOffAt = &begins
			}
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
