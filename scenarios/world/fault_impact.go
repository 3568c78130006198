package world

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/sim"
)

// Harm says what a fault does to the paths through its targets.
type Harm uint8

// The harms, from the mildest.
const (
	Harmless     Harm = iota // they still work
	Impairs                  // they work badly, and routing need not notice that
	CutsOpenly               // they are cut, and the nodes are told
	Crashes                  // they are cut, and only idealised routing is told
	CutsSilently             // they are cut, and nobody is told
	Holds                    // likewise, but packets wait instead of being dropped
)

// Cuts reports whether no packet gets through while the fault lasts.
func (h Harm) Cuts() bool { return h >= CutsOpenly }

// IsSilent reports whether routing has to detect the cut by itself, which is what a test of failover needs.
func (h Harm) IsSilent(isIdeal bool) bool { return h >= CutsSilently || h == Crashes && !isIdeal }

// The worst faults that are harmless.
const (
	mildLoss   = sim.One / 5
	mildOffset = time.Second
)

// Impact is an Effect in the terms of paths.
type Impact struct {
	Harm  Harm
	Nodes []sim.NodeID
	Links []netmodel.Ends

	// A partition that lists every node is a split, unless it only isolates single nodes.
	IsSplit  bool
	Isolated []sim.NodeID

	mayCrash     bool     // its nodes crash if they make some system call
	keepsRouting bool     // only the programs of its nodes stop
	sets         settings // it may replace these values of an earlier such effect
}

// settings is a set of the values by which a fault can cut a link.
type settings uint8

const (
	setsLoss settings = 1 << iota
	setsBandwidth
)

// MayCut reports whether its nodes and links may carry no packet for a time.
func (i Impact) MayCut() bool { return i.Harm.Cuts() || i.mayCrash }

// AllLinks returns its links, and those of its nodes. It may repeat some.
func (i Impact) AllLinks(graph *forwarding.Graph) []netmodel.Ends {
	links := slices.Clone(i.Links)
	for _, node := range i.Nodes {
		for _, l := range slices.Concat(graph.In(node), graph.Out(node)) {
			links = append(links, netmodel.Ends{From: l.From, To: l.To})
		}
	}
	return links
}

// Stops reports whether an outage with this impact and end keeps packets off its nodes and links.
// One that holds them only delays them, unless it never ends.
func (i Impact) Stops(until clock.Time) bool {
	onlyDelays := i.Harm == Holds && until != clock.Never
	return i.Harm.Cuts() && !i.keepsRouting && !onlyDelays
}

// ImpactOf is the one definition of what an effect cuts.
// It has no default, because only the author of a new kind of fault knows its harm.
func ImpactOf(e Effect, graph *forwarding.Graph) Impact {
	switch e := e.(type) {
	case Crash:
		return Impact{Harm: Crashes, Nodes: e.Nodes}
	case CrashPoint: // it may never strike; node_down says when it does
		return Impact{Harm: Harmless, Nodes: e.Nodes, mayCrash: true}
	case Kill:
		return Impact{Harm: CutsSilently, Nodes: e.Nodes, keepsRouting: true}
	case Pause:
		return Impact{Harm: Holds, Nodes: e.Nodes}
	case Skew:
		if e.Offset.Abs() <= mildOffset {
			return Impact{Harm: Harmless, Nodes: e.Nodes}
		}
		return Impact{Harm: Impairs, Nodes: e.Nodes}
	case Stall, DiskFault: // they act inside hosts, so they touch no route
		return Impact{Harm: Impairs}
	case LinkEffect:
		return impactOnLinks(e.Fault, graph)
	}
	panic(fmt.Sprintf("world: ImpactOf has no case for %T", e))
}

func impactOnLinks(f netmodel.Fault, graph *forwarding.Graph) Impact {
	switch f := f.(type) {
	case netmodel.LinkDownFault:
		return Impact{Harm: CutsOpenly, Links: f.Links}
	case netmodel.HoldFault:
		return Impact{Harm: Holds, Links: f.Links}
	case netmodel.Partition:
		return impactOfPartition(f, graph)
	case netmodel.LinkSetFault:
		return Impact{Harm: harmOf(f.Set), Links: f.Links, sets: settingsOf(f.Set)}
	case netmodel.ClogFault:
		return Impact{Harm: Impairs, Links: f.Links}
	}
	panic(fmt.Sprintf("world: impactOnLinks has no case for %T", f))
}

func harmOf(set netmodel.LinkValues) Harm {
	var worstLoss sim.Ratio
	for _, loss := range []*sim.Ratio{set.Loss, set.Corrupt} {
		if loss != nil {
			worstLoss = max(worstLoss, *loss)
		}
	}
	set.Loss, set.Corrupt, set.Duplicate = nil, nil, nil
	switch {
	case worstLoss == sim.One:
		return CutsSilently
	case set.Bandwidth != nil && *set.Bandwidth == netmodel.Stalled:
		return Holds
	case worstLoss <= mildLoss && set == netmodel.LinkValues{}:
		return Harmless
	}
	return Impairs
}

func settingsOf(set netmodel.LinkValues) (all settings) {
	if set.Loss != nil || set.Corrupt != nil || set.Latency != nil { // a latency may bring a profile
		all |= setsLoss
	}
	if set.Bandwidth != nil {
		all |= setsBandwidth
	}
	return all
}

func impactOfPartition(f netmodel.Partition, graph *forwarding.Graph) Impact {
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
			crossesGroups := from != 0 && to != 0 && from != to
			if crossesGroups && (!f.OneWay || from == 1) {
				links = append(links, netmodel.Ends{From: l.From, To: l.To})
			}
		}
	}
	e := Impact{Harm: CutsSilently, Links: links, IsSplit: !slices.Contains(group, 0)}
	singles := slices.DeleteFunc(slices.Clone(f.Groups), func(nodes []sim.NodeID) bool { return len(nodes) > 1 })
	if e.IsSplit && len(singles) >= len(f.Groups)-1 {
		e.IsSplit, e.Isolated = false, slices.Concat(singles...)
	}
	return e
}

// Touches reports whether a fault harms a route.
func (i Impact) Touches(route []sim.NodeID) bool {
	hasNode := func(node sim.NodeID) bool { return slices.Contains(i.Nodes, node) }
	hasLink := func(from, to sim.NodeID) bool { return slices.Contains(i.Links, netmodel.Ends{From: from, To: to}) }
	return i.Harm != Harmless && forwarding.IsHit(route, hasNode, hasLink)
}
