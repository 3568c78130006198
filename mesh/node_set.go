package mesh

import (
	"slices"

	"meshsim/sim"
)

// nodeSet is an immutable set of nodes with fast lookup. A few nodes are just their list, which
// the world has in the processor's cache anyway. More are a hash table by the lowest bits of the
// number, with linear probing, at most half full.
type nodeSet []sim.NodeID // NoNode is an empty slot

const maxListed = 16

func newNodeSet(nodes []sim.NodeID) nodeSet {
	if len(nodes) <= maxListed {
		return nodes
	}
	size := 1
	for size <= 2*len(nodes) {
		size *= 2
	}
	s := make(nodeSet, size)
	for i := range s {
		s[i] = sim.NoNode
	}
	for _, n := range nodes {
		i := int(n) & (len(s) - 1)
		for s[i] != sim.NoNode {
			i = (i + 1) & (len(s) - 1)
		}
		s[i] = n
	}
	return s
}

func (s nodeSet) has(node sim.NodeID) bool {
	if len(s) <= maxListed {
		return slices.Contains(s, node)
	}
	for i := int(node); ; i++ {
		switch s[i&(len(s)-1)] {
		case node:
			return node != sim.NoNode
		case sim.NoNode:
			return false
		}
	}
}
