package netmodel

import (
	"fmt"

	"meshsim/sim"
)

// Partition silently cuts all links between nodes of different groups. Nodes in no group
// are not affected.
type Partition struct {
	Groups [][]sim.NodeID
	OneWay bool // only links from the first group to the others
}

func (Partition) outcome() Outcome { return Partitioned }

func (p Partition) affectedLinks(n *Network) ([]int32, error) {
	group := make([]int, len(n.keys)) // by node: number of its group + 1; 0: none
	for g, nodes := range p.Groups {
		for _, id := range nodes {
			if !n.has(id) {
				return nil, fmt.Errorf("group %d: no node %d", g, id)
			}
			if group[id] != 0 {
				return nil, fmt.Errorf("group %d: node %s is already in group %d", g, n.key(id), group[id]-1)
			}
			group[id] = g + 1
		}
	}
	var held []int32
	for i := range n.links {
		from, to := group[n.from[i]], group[n.to[i]]
		if from != 0 && to != 0 && from != to && (!p.OneWay || from == 1) {
			held = append(held, int32(i))
		}
	}
	return held, nil
}
