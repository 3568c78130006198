package assemble

import (
	"slices"
	"sync"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// isCut tells which links are cut. Only a run in which a packet meets the hop limit pays for the index.
func (b *Builder) isCut(graph func() *forwarding.Graph, nodes []world.NodeSpec) observe.CutTest {
	faults := b.Faults
	if b.Options.WithoutFaults {
		faults = nil
	}
	index := sync.OnceValue(func() map[netmodel.Ends][]world.Outage {
		byLink := map[netmodel.Ends][]world.Outage{}
		for _, f := range faults {
			for _, o := range f.Outages {
				for _, link := range linksCutBy(o, graph()) {
					byLink[link] = append(byLink[link], o)
				}
			}
		}
		return byLink
	})
	return func(from, to sim.NodeID, start, end clock.Time) bool {
		covers := func(o world.Outage) bool { return o.At <= start && end < o.Until }
		hasStarted := nodes[to].Start <= end
		return !hasStarted || slices.ContainsFunc(index()[netmodel.Ends{From: from, To: to}], covers)
	}
}

// linksCutBy returns the links that no packet crosses during an outage. A hold or pause that ends only delays them.
func linksCutBy(o world.Outage, graph *forwarding.Graph) (links []netmodel.Ends) {
	cutInto := func(nodes []sim.NodeID, isCutOff func(from sim.NodeID) bool) {
		for _, node := range nodes {
			for _, l := range graph.In(node) {
				if isCutOff(l.From) {
					links = append(links, netmodel.Ends{From: l.From, To: l.To})
				}
			}
		}
	}
	anyone := func(sim.NodeID) bool { return true }
	var what any = o.Effect
	if onLinks, ok := o.Effect.(world.LinkEffect); ok {
		what = onLinks.Fault
	}
	switch f := what.(type) {
	case world.Crash:
		cutInto(f.Nodes, anyone)
	case world.Pause:
		if o.Until == clock.Never {
			cutInto(f.Nodes, anyone)
		}
	case netmodel.HoldFault:
		if o.Until == clock.Never {
			return f.Links
		}
	case netmodel.LinkDownFault:
		return f.Links
	case netmodel.Partition:
		for i, senders := range f.Groups {
			for j, receivers := range f.Groups {
				if i != j && (i == 0 || !f.OneWay) {
					cutInto(receivers, func(from sim.NodeID) bool { return slices.Contains(senders, from) })
				}
			}
		}
	}
	return links
}
