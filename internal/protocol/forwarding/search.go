package forwarding

import (
	"slices"

	"meshsim/sim"
)

// SearchTree is the result of breadth-first searches. It has, by node, its predecessor on a path with the fewest hops.
// The start of a search is its own predecessor.
type SearchTree []sim.NodeID

// NewSearchTree returns a tree that reaches none of the nodes yet.
func NewSearchTree(nodes int) SearchTree { return slices.Repeat(SearchTree{sim.NoNode}, nodes) }

// Search follows the allowed links from start, and returns the nodes that it adds to t, the nearest first.
// It skips the nodes that t already reaches, so that one tree can divide a mesh into components in linear time.
func (t SearchTree) Search(start sim.NodeID, neighbours func(sim.NodeID) []sim.NodeID, allows func(from, to sim.NodeID) bool) []sim.NodeID {
	if t.Reaches(start) {
		return nil
	}
	t[start] = start
	found := []sim.NodeID{start}
	for i := 0; i < len(found); i++ {
		from := found[i]
		for _, to := range neighbours(from) {
			if !t.Reaches(to) && allows(from, to) {
				t[to], found = from, append(found, to)
			}
		}
	}
	return found
}

// Reaches reports whether a search has found a node.
func (t SearchTree) Reaches(n sim.NodeID) bool { return t[n] != sim.NoNode }

// HopsTo returns the links that lead to a node, the last first. It returns nil if there is no path.
func (t SearchTree) HopsTo(n sim.NodeID) (hops [][2]sim.NodeID) {
	for ; t.Reaches(n) && t[n] != n; n = t[n] {
		hops = append(hops, [2]sim.NodeID{t[n], n})
	}
	return hops
}
