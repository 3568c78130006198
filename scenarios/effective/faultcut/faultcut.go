// Package faultcut says which links and nodes a fault takes out of a mesh.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package faultcut

import (
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// MaxNames is the number of nodes or links that a description lists.
const MaxNames = 2

// Cut is the effect of one fault on the graph.
type Cut struct {
	Name   string
	Down   map[sim.NodeID]bool
	Severs func(from, to sim.NodeID) bool // nil for other kinds of faults
}

// Of returns the cut of a fault in a valid scenario.
func Of(m *topology.Mesh, f schema.Fault) Cut {
	targets, _ := m.Targets(f.Kind)
	nodes, names := SetOf(targets.Nodes), human.List(m.IDsOf(targets.Nodes), MaxNames)
	switch k := f.Kind.(type) {
	case schema.NodeCrash:
		if k.Before == "" { // otherwise it may never happen
			return Cut{"the crash of " + names, nodes, LinksOf(nodes)}
		}
	case schema.Isolate:
		return Cut{"the isolation of " + names, nil, LinksOf(nodes)}
	case schema.LinkDown:
		return failureOf(m, targets.Links)
	case schema.Partition:
		groups, _ := m.ResolveGroups(k.Groups)
		side := map[sim.NodeID]int{} // 0 for a node in no group
		for i, group := range groups {
			for _, n := range group {
				side[n] = i + 1
			}
		}
		return Cut{"the partition " + schema.Quote(f.Name), nil, func(from, to sim.NodeID) bool {
			crosses := side[from] != 0 && side[to] != 0 && side[from] != side[to]
			return crosses && (!k.OneWay || side[from] == 1)
		}}
	}
	return Cut{}
}

// OfLasting is Of for the faults that have begun by some time, and never end. That includes total loss,
// unless a later fault repairs it.
func OfLasting(m *topology.Mesh, faults []schema.Fault, by schema.Duration) (cuts []Cut) {
	for _, f := range faults {
		if f.Until != 0 || f.At > by {
			continue
		}
		cut := Of(m, f)
		if loss, _ := lossOf(f); loss == sim.One {
			cut = failureOf(m, unrepairedLinks(m, f, faults))
		}
		if cut.Severs != nil {
			cuts = append(cuts, cut)
		}
	}
	return cuts
}

// unrepairedLinks returns the links of a fault that no later one gives a lower loss.
func unrepairedLinks(m *topology.Mesh, f schema.Fault, all []schema.Fault) []topology.Ends {
	targets, _ := m.Targets(f.Kind)
	links := slices.Clone(targets.Links)
	for _, later := range all {
		if loss, isSet := lossOf(later); isSet && loss < sim.One && later.At >= f.At {
			changed, _ := m.Targets(later.Kind)
			isChanged := SetOf(changed.Links)
			links = slices.DeleteFunc(links, func(l topology.Ends) bool { return isChanged[l] })
		}
	}
	return links
}

// lossOf returns the larger of the loss and the corruption that a fault gives its links.
func lossOf(f schema.Fault) (loss sim.Ratio, isSet bool) {
	change, _ := f.Kind.(schema.LinkChange)
	for _, ratio := range []*sim.Ratio{change.Set.Loss, change.Set.Corrupt} {
		if ratio != nil {
			loss = max(loss, *ratio)
			isSet = true
		}
	}
	return loss, isSet
}

func failureOf(m *topology.Mesh, failed []topology.Ends) Cut {
	var pairs []string
	for _, pair := range topology.PairsOf(failed) {
		pairs = append(pairs, m.PairName(pair))
	}
	links := SetOf(failed)
	isDown := func(from, to sim.NodeID) bool { return links[topology.Ends{From: from, To: to}] }
	return Cut{"the failure of " + human.List(pairs, MaxNames), nil, isDown}
}

// LinksOf returns a function that reports whether a link begins or ends at one of the nodes.
func LinksOf(nodes map[sim.NodeID]bool) func(from, to sim.NodeID) bool {
	return func(from, to sim.NodeID) bool { return nodes[from] || nodes[to] }
}

// SetOf returns the set of some values.
func SetOf[T comparable](all []T) map[T]bool {
	set := map[T]bool{}
	for _, x := range all {
		set[x] = true
	}
	return set
}
