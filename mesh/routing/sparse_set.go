package routing

import (
	"slices"

	"meshsim/sim"
)

// sparseSet is a set of nodes that is listed and cleared in proportion to its own size, not the network's.
type sparseSet struct {
	has   []bool
	nodes []sim.NodeID
}

func newSparseSet(nodes int) sparseSet { return sparseSet{has: make([]bool, nodes)} }

// set adds or removes a node, and reports whether that changed the set.
func (l *sparseSet) set(node sim.NodeID, member bool) bool {
	if l.has[node] == member {
		return false
	}
	if l.has[node] = member; member {
		l.nodes = append(l.nodes, node)
	} else {
		l.nodes = slices.DeleteFunc(l.nodes, func(other sim.NodeID) bool { return other == node })
	}
	return true
}

// ranked returns the nodes in the order of a ranking, valid until the next change.
func (l *sparseSet) ranked(r sim.Ranking) []sim.NodeID {
	slices.SortFunc(l.nodes, r.Compare)
	return l.nodes
}

func (l *sparseSet) clear() {
	for _, node := range l.nodes {
		l.has[node] = false
	}
	l.nodes = l.nodes[:0]
}
