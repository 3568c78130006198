package world

import (
	"slices"

	"meshsim/sim"
)

// BlockSplit describes how blocks keep running honest nodes apart that the working links would join.
type BlockSplit struct {
	CutOff  []string // the honest nodes outside the largest group that remains
	Blocked []string // the blocked nodes on the edges of their groups
}

// SplitByBlocks compares the paths with and without the blocks in force. It asks no node for a route.
func (w *World) SplitByBlocks() (s BlockSplit) {
	if !w.hasBlockedLink() {
		return s
	}
	if w.search == nil {
		w.search = newRouteSearch(w)
	}
	working, accepted := w.newGrouper(w.linkWorks), w.newGrouper(w.carries)
	dishonest := w.dishonestByNode()
	honestOf := func(nodes []sim.NodeID) []sim.NodeID {
		return slices.DeleteFunc(slices.Clone(nodes), func(n sim.NodeID) bool { return dishonest[n] || !w.nodes[n].up })
	}
	all := make([]sim.NodeID, len(w.nodes))
	for n := range all {
		all[n] = sim.NodeID(n)
	}
	isApart := make([]bool, len(w.nodes))
	for _, whole := range working.groupsOf(honestOf(all)) {
		parts := accepted.groupsOf(honestOf(whole))
		largest := slices.MaxFunc(parts, func(a, b []sim.NodeID) int { return len(honestOf(a)) - len(honestOf(b)) })
		for _, n := range slices.Concat(parts...) {
			isApart[n] = true
		}
		for _, n := range largest {
			isApart[n] = false
		}
	}
	isBlocked := make([]bool, len(w.nodes))
	for _, from := range all {
		for _, to := range working.out[from] {
			if isApart[from] != isApart[to] {
				isBlocked[to] = isBlocked[to] || w.isBlocking(from, to)
				isBlocked[from] = isBlocked[from] || w.isBlocking(to, from)
			}
		}
	}
	for n, name := range w.names {
		if isApart[n] && !dishonest[n] {
			s.CutOff = append(s.CutOff, name)
		}
		if isBlocked[n] {
			s.Blocked = append(s.Blocked, name)
		}
	}
	return s
}

// hasBlockedLink reports whether a running node blocks a node at the other end of a link.
func (w *World) hasBlockedLink() bool {
	if !w.config.Meets && w.blocks == nil {
		return false
	}
	for from := range sim.NodeID(len(w.nodes)) {
		for _, to := range w.net.Neighbours(from) {
			if w.nodes[from].ready && w.nodes[to].ready && (w.isBlocking(from, to) || w.isBlocking(to, from)) {
				return true
			}
		}
	}
	return false
}

// grouper finds the nodes that paths join in both directions.
type grouper struct {
	out, in [][]sim.NodeID // by node
	relays  func(sim.NodeID) bool
}

func (w *World) newGrouper(carries func(from, to sim.NodeID) bool) grouper {
	g := grouper{out: w.usableLinks(carries), in: make([][]sim.NodeID, len(w.nodes))}
	g.relays = func(n sim.NodeID) bool { return w.search.graph == nil || w.search.graph.Relays(n) }
	for from, links := range g.out {
		for _, to := range links {
			g.in[to] = append(g.in[to], sim.NodeID(from))
		}
	}
	return g
}

// groupsOf returns the groups that contain the nodes. A mute node may be in several, since it doesn't join them.
func (g grouper) groupsOf(nodes []sim.NodeID) (groups [][]sim.NodeID) {
	isGrouped := map[sim.NodeID]bool{}
	for _, relays := range []bool{true, false} {
		for _, root := range nodes {
			if isGrouped[root] || g.relays(root) != relays {
				continue
			}
			reached, _ := g.search(root, g.out)
			_, leadsBack := g.search(root, g.in)
			group := slices.DeleteFunc(reached, func(n sim.NodeID) bool { return !leadsBack[n] })
			for _, n := range group {
				isGrouped[n] = true
			}
			groups = append(groups, group)
		}
	}
	return groups
}

// search returns the nodes to which links lead from a root, as a list and as a set.
func (g grouper) search(root sim.NodeID, links [][]sim.NodeID) ([]sim.NodeID, map[sim.NodeID]bool) {
	reached, isReached := []sim.NodeID{root}, map[sim.NodeID]bool{root: true}
	for i := 0; i < len(reached); i++ {
		if i > 0 && !g.relays(reached[i]) {
			continue
		}
		for _, next := range links[reached[i]] {
			if !isReached[next] {
				isReached[next] = true
				reached = append(reached, next)
			}
		}
	}
	return reached, isReached
}
