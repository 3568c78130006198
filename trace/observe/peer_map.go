package observe

import (
	"cmp"
	"slices"

	"meshsim/sim"
)

// peerMap has a value for some of a node's peers. Unlike a map, it has a fixed order.
type peerMap[T any] []peerValue[T]

type peerValue[T any] struct {
	peer  sim.NodeID
	value T
}

func (m peerMap[T]) search(peer sim.NodeID) (int, bool) {
	return slices.BinarySearchFunc(m, peer, func(v peerValue[T], peer sim.NodeID) int { return cmp.Compare(v.peer, peer) })
}

// at returns the value of a peer, and adds a zero value if there is none.
func (m *peerMap[T]) at(peer sim.NodeID) *T {
	i, found := m.search(peer)
	if !found {
		*m = slices.Insert(*m, i, peerValue[T]{peer: peer})
	}
	return &(*m)[i].value
}

// remove removes and returns the value of a peer, if there is one.
func (m *peerMap[T]) remove(peer sim.NodeID) (value T, found bool) {
	i, found := m.search(peer)
	if found {
		value = (*m)[i].value
		*m = slices.Delete(*m, i, i+1)
	}
	return value, found
}
