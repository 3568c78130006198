package outagemeter

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/text/human"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// harm says what a fault does to the paths through its targets.
type harm uint8

const (
	harmless  harm = iota // they still work
	impairs               // they work badly, and routing need not notice that
	announced             // they are cut, and the nodes are told
	crashes               // they are cut, and only idealised routing is told
	silent                // they are cut, and nobody is told
	holds                 // likewise, but packets wait instead of being dropped
)

func (h harm) cuts() bool { return h >= announced }

// isSilent reports whether routing has to detect the cut by itself, which is what a test of failover needs.
func (h harm) isSilent(isIdeal bool) bool { return h >= silent || h == crashes && !isIdeal }

// The worst faults that are harmless.
const (
	mildLoss   = sim.One / 5
	mildOffset = time.Second
)

// effect is a world.Effect in the terms of paths.
type effect struct {
	harm  harm
	nodes []sim.NodeID
	links []netmodel.Ends

	// A partition that lists every node is a split, unless it only isolates single nodes.
	isSplit  bool
	isolated []sim.NodeID
}

// effectOf has no default, because only the author of a new kind of fault knows its harm.
func effectOf(e world.Effect, graph *forwarding.Graph) effect {
	switch e := e.(type) {
	case world.Crash:
		return effect{harm: crashes, nodes: e.Nodes}
	case world.CrashPoint: // it may never strike; node_down says when it does
		return effect{harm: harmless, nodes: e.Nodes}
	case world.Kill:
		return effect{harm: silent, nodes: e.Nodes}
	case world.Pause:
		return effect{harm: holds, nodes: e.Nodes}
	case world.Skew:
		if e.Offset.Abs() <= mildOffset {
			return effect{harm: harmless, nodes: e.Nodes}
		}
		return effect{harm: impairs, nodes: e.Nodes}
	case world.Stall, world.DiskFault: // they act inside hosts, so they touch no route
		return effect{harm: impairs}
	case world.LinkEffect:
		return effectOnLinks(e.Fault, graph)
	}
	panic(fmt.Sprintf("outagemeter: effectOf has no case for %T", e))
}

func effectOnLinks(f netmodel.Fault, graph *forwarding.Graph) effect {
	switch f := f.(type) {
	case netmodel.LinkDownFault:
		return effect{harm: announced, links: f.Links}
	case netmodel.HoldFault:
		return effect{harm: holds, links: f.Links}
	case netmodel.Partition:
		return effectOfPartition(f, graph)
	case netmodel.LinkSetFault:
		return effect{harm: harmOf(f.Set), links: f.Links}
	case netmodel.ClogFault:
		return effect{harm: impairs, links: f.Links}
	}
	panic(fmt.Sprintf("outagemeter: effectOnLinks has no case for %T", f))
}

func harmOf(set netmodel.LinkValues) harm {
	var worstLoss sim.Ratio
	for _, loss := range []*sim.Ratio{set.Loss, set.Corrupt} {
		if loss != nil {
			worstLoss = max(worstLoss, *loss)
		}
	}
	set.Loss, set.Corrupt, set.Duplicate = nil, nil, nil
	switch {
	case worstLoss == sim.One:
		return silent
	case worstLoss <= mildLoss && set == netmodel.LinkValues{}:
		return harmless
	}
	return impairs
}

func effectOfPartition(f netmodel.Partition, graph *forwarding.Graph) effect {
	var links []netmodel.Ends
	group := make([]int, graph.Nodes())
	for i, nodes := range f.Groups {
		for _, node := range nodes {
			group[node] = i + 1
		}
	}
	for node := range sim.NodeID(len(group)) {
		for _, l := range graph.Out(node) {
			from, to := group[l.From], group[l.To]
			if from != 0 && to != 0 && from != to && (!f.OneWay || from == 1) {
				links = append(links, netmodel.Ends{From: l.From, To: l.To})
			}
		}
	}
	e := effect{harm: silent, links: links, isSplit: !slices.Contains(group, 0)}
	singles := slices.DeleteFunc(slices.Clone(f.Groups), func(nodes []sim.NodeID) bool { return len(nodes) > 1 })
	if e.isSplit && len(singles) >= len(f.Groups)-1 {
		e.isSplit, e.isolated = false, slices.Concat(singles...)
	}
	return e
}

// touches reports whether a fault harms a route.
func (e effect) touches(route []sim.NodeID) bool {
	isUsed := func(l netmodel.Ends) bool {
		i := slices.Index(route, l.From)
		return i >= 0 && slices.Contains(route[max(i-1, 0):min(i+2, len(route))], l.To)
	}
	isOnRoute := func(n sim.NodeID) bool { return slices.Contains(route, n) }
	return e.harm != harmless && (slices.ContainsFunc(e.links, isUsed) || slices.ContainsFunc(e.nodes, isOnRoute))
}

// describe names a fault by its kind and targets, such as "the partition fault on a–b".
// Its name would say nothing if it was generated.
func (e effect) describe(kind string, names []string) string {
	const maxTargets = 2
	var targets []string
	for _, node := range e.nodes {
		targets = append(targets, names[node])
	}
	isTarget := make(map[netmodel.Ends]bool, len(e.links))
	for _, l := range e.links {
		isTarget[l] = true
	}
	for _, l := range e.links {
		if !isTarget[netmodel.Ends{From: l.To, To: l.From}] {
			targets = append(targets, names[l.From]+"->"+names[l.To])
		} else if l.From < l.To {
			targets = append(targets, names[l.From]+"–"+names[l.To])
		}
	}
	if len(targets) == 0 {
		return "the " + kind + " fault"
	}
	return "the " + kind + " fault on " + human.List(targets, maxTargets)
}
