package nemesis

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// kind is a kind of generated fault.
type kind struct {
	name string // as in schema.FuzzKinds

	// weight is the relative frequency among aimed faults. It is high for the kinds whose effect
	// depends most on their exact time.
	weight int

	// is reports whether a fault is of this kind.
	is func(schema.FaultKind) bool

	// at returns a fault that targets the node, or nil if there is none.
	at func(g *Generator, node sim.NodeID) schema.FaultKind
}

var kinds = []kind{
	{"crash_keep_state", 2, loses("nothing"), func(g *Generator, node sim.NodeID) schema.FaultKind {
		return schema.NodeCrash{Nodes: g.ids(node), Lose: "nothing"}
	}},
	{"crash_lose_state", 8, loses("state"), func(g *Generator, node sim.NodeID) schema.FaultKind {
		return schema.NodeCrash{Nodes: g.ids(node), Lose: "state"}
	}},
	{"pause", 1, is[schema.Pause], func(g *Generator, node sim.NodeID) schema.FaultKind {
		return schema.Pause{Nodes: g.ids(node)}
	}},
	{"partition_twoway", 2, cuts(false), func(g *Generator, node sim.NodeID) schema.FaultKind {
		return g.partition(node, false)
	}},
	{"partition_oneway", 3, cuts(true), func(g *Generator, node sim.NodeID) schema.FaultKind {
		return g.partition(node, true)
	}},
	{"link_down", 1, is[schema.LinkDown], onLinks(func(_ *Generator, links schema.LinkSet) schema.FaultKind {
		return schema.LinkDown{Links: links}
	})},
	{"delay", 1, is[schema.Clog], onLinks(func(g *Generator, links schema.LinkSet) schema.FaultKind {
		return schema.Clog{Links: links, Delay: g.logUniform(g.span()>>10, g.span()>>3)}
	})},
	{"loss", 1, is[schema.LinkChange], onLinks(func(g *Generator, links schema.LinkSet) schema.FaultKind {
		loss := sim.One / 10 * schema.Ratio(2+g.IntN(8))
		return schema.LinkChange{Links: links, Set: schema.LinkValues{Loss: &loss}}
	})},
	{"clock_jump", 1, is[schema.ClockSkew], func(g *Generator, node sim.NodeID) schema.FaultKind {
		offset := g.logUniform(g.span()>>10, g.span()) * time.Duration(1-2*g.IntN(2))
		return schema.ClockSkew{Nodes: g.ids(node), Offset: schema.Offset(offset)}
	}},
}

func is[T schema.FaultKind](f schema.FaultKind) bool {
	_, ok := f.(T)
	return ok
}

func loses(what string) func(schema.FaultKind) bool {
	return func(f schema.FaultKind) bool {
		crash, ok := f.(schema.NodeCrash)
		return ok && crash.Lose == what
	}
}

func cuts(oneWay bool) func(schema.FaultKind) bool {
	return func(f schema.FaultKind) bool {
		partition, ok := f.(schema.Partition)
		return ok && partition.OneWay == oneWay
	}
}

func (g *Generator) ids(nodes ...sim.NodeID) []string { return g.mesh.IDsOf(nodes) }

// partition cuts off the node, alone or with up to half of all nodes.
func (g *Generator) partition(node sim.NodeID, oneWay bool) schema.FaultKind {
	half := len(g.mesh.Primary()) / 2
	if half == 0 {
		return nil
	}
	group := []sim.NodeID{node}
	if g.IntN(2) == 0 {
		for range g.IntN(half) {
			group = append(group, pick(g, g.targets))
		}
	}
	slices.Sort(group)
	groups := [][]string{g.ids(slices.Compact(group)...), {schema.Everyone}}
	if oneWay && g.IntN(3) == 0 {
		slices.Reverse(groups) // the group can send, but not receive
	}
	return schema.Partition{Groups: groups, OneWay: oneWay}
}

// onLinks returns a kind.at for a fault on one or all of the node's links.
func onLinks(fault func(*Generator, schema.LinkSet) schema.FaultKind) func(*Generator, sim.NodeID) schema.FaultKind {
	return func(g *Generator, node sim.NodeID) schema.FaultKind {
		var links schema.LinkSet
		for _, p := range g.pairs {
			if (p.From == node || p.To == node) && g.mayTarget(p.From) && g.mayTarget(p.To) {
				links = append(links, g.mesh.PairName(p))
			}
		}
		if len(links) == 0 {
			return nil
		}
		if g.IntN(2) == 0 {
			links = schema.LinkSet{pick(g, links)}
		}
		f := fault(g, links)
		if what, _ := topology.WiredOnly(f); what != "" && g.hasRadioLink(links) {
			return nil
		}
		return f
	}
}

func (g *Generator) hasRadioLink(links schema.LinkSet) bool {
	ends, _ := g.mesh.Resolve(links) // they are links of the mesh
	return slices.ContainsFunc(ends, func(e topology.Ends) bool { return g.mesh.Link(e.From, e.To).Radio })
}
