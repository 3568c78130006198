package graph

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/graph/topo"
)

// Components returns the sets of connected nodes, the largest first, then the one with
// the smallest node.
func (g *Graph) Components() [][]int { return g.groups(topo.ConnectedComponents(g.view())) }

// largestFirst sorts groups of nodes by size, then by their first node. Each group must
// be ascending.
func largestFirst(groups [][]int) {
	slices.SortFunc(groups, func(a, b []int) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a[0], b[0])) })
}

// CutPoints returns the nodes (articulation points), ascending, and the Edges (bridges)
// whose removal splits a component: by low points (R. Tarjan, "Depth-First Search and
// Linear Graph Algorithms", SIAM J. Comput. 1(2), 1972). It ignores refused links, and paths
// through mute nodes.
func (g *Graph) CutPoints() (articulation []int, bridges [][2]int) {
	n := len(g.names)
	s := search{g: g, neighbours: g.usableNeighbours(), order: make([]int, n), low: make([]int, n), root: make([]int, n), cut: make([]bool, n)}
	for root := range n {
		if s.order[root] == 0 && g.relays(root) {
			s.visitComponent(root)
		}
	}
	for _, mute := range g.owner[n:] {
		s.attach(mute)
	}
	for node, cut := range s.cut {
		if cut {
			articulation = append(articulation, node)
		}
	}
	slices.SortFunc(s.bridges, comparePairs)
	return articulation, s.bridges
}

// usableNeighbours returns the neighbours of each node over usable links in either direction.
func (g *Graph) usableNeighbours() [][]int {
	if len(g.usable) == len(g.links) {
		return g.neighbours
	}
	part := &Graph{names: g.names, links: g.usable}
	part.index()
	return part.neighbours
}

// search is a depth-first search among the nodes that relay. It has an explicit stack, because a
// line of 100 000 nodes is that deep.
type search struct {
	g          *Graph
	neighbours [][]int
	root       []int // by relay: the root of its tree, which identifies its component
	clock      int
	order      []int // by node: when it was found, from 1; 0: not yet
	low        []int // by node: least order that its subtree reaches by one edge outside the tree
	cut        []bool
	bridges    [][2]int
	stack      []visit
}

// visit is a node on the path from the root, and the index of the next neighbour to
// visit.
type visit struct{ node, parent, nextNeighbour int }

func (s *search) push(node, parent int) {
	s.clock++
	s.order[node], s.low[node] = s.clock, s.clock
	s.stack = append(s.stack, visit{node, parent, 0})
}

func (s *search) visitComponent(root int) {
	s.push(root, -1)
	children := 0 // of the root
	for len(s.stack) > 0 {
		v := &s.stack[len(s.stack)-1]
		s.root[v.node] = root
		if v.nextNeighbour < len(s.neighbours[v.node]) {
			to := s.neighbours[v.node][v.nextNeighbour]
			v.nextNeighbour++
			switch {
			case to == v.parent, !s.g.relays(to):
			case s.order[to] == 0:
				s.push(to, v.node)
			default:
				s.low[v.node] = min(s.low[v.node], s.order[to])
			}
			continue
		}
		node, parent := v.node, v.parent
		s.stack = s.stack[:len(s.stack)-1]
		switch {
		case parent < 0:
			continue
		case parent == root:
			children++
		case s.low[node] >= s.order[parent]:
			s.cut[parent] = true
		}
		s.low[parent] = min(s.low[parent], s.low[node])
		if s.low[node] > s.order[parent] {
			s.bridges = append(s.bridges, [2]int{min(node, parent), max(node, parent)})
		}
	}
	s.cut[root] = children > 1
}

// attach adds the bridges of a mute node, and the cut points at their other ends. A link is a
// bridge if the mute node has no other path to that neighbour.
func (s *search) attach(mute int) {
	for _, via := range s.neighbours[mute] {
		if via < mute && !s.g.relays(via) || s.sharesRelays(mute, via, via) {
			continue
		}
		s.bridges = append(s.bridges, [2]int{min(mute, via), max(mute, via)})
		s.cut[via] = s.cut[via] || s.g.relays(via) && slices.ContainsFunc(s.neighbours[via], func(other int) bool {
			return other != mute && !slices.Contains(s.neighbours[mute], other) && !s.sharesRelays(mute, other, via)
		})
	}
}

// sharesRelays reports whether a mute node has a neighbour, other than except, in a component of
// relays that contains another node or, if that is mute too, one of its neighbours.
func (s *search) sharesRelays(mute, other, except int) bool {
	entries := []int{other}
	if !s.g.relays(other) {
		entries = s.neighbours[other]
	}
	return slices.ContainsFunc(s.neighbours[mute], func(a int) bool {
		return a != except && s.g.relays(a) && slices.ContainsFunc(entries, func(b int) bool { return s.g.relays(b) && s.root[a] == s.root[b] })
	})
}
