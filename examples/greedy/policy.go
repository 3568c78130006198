package main

import (
	"fmt"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// The torus on which the policy routes. Node n7 is in row 7/columns, column 7%columns.
const rows, columns = 4, 5

// greedy hands an envelope to the neighbour that is nearest to its destination. It knows
// no routes, only which of its own links are down.
type greedy struct {
	env   world.NodeEnv
	place []int // by NodeID
	down  map[sim.NodeID]bool
}

// newGreedy makes the policy of one node.
func newGreedy(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
	p := &greedy{env: env, place: make([]int, len(env.Names)), down: map[sim.NodeID]bool{}}
	for id, name := range env.Names {
		if _, err := fmt.Sscanf(name, "n%d", &p.place[id]); err != nil || p.place[id] >= rows*columns {
			return nil, fmt.Errorf("greedy routes on a torus of %d × %d nodes n0, n1, …, and has no place for %s", rows, columns, name)
		}
	}
	return p, nil
}

// Next implements mesh.ForwardingPolicy.
func (p *greedy) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() {
		return mesh.Flood{}.Next(v, e, from, buf)
	}
	best := sim.NoNode
	for _, n := range v.Neighbours() {
		if !p.down[n] && v.Usable(e, n) && (best == sim.NoNode || p.distance(n, e.Destination) < p.distance(best, e.Destination)) {
			best = n
		}
	}
	if best == sim.NoNode {
		return buf
	}
	return append(buf, best)
}

// distance is the number of links between two nodes.
func (p *greedy) distance(a, b sim.NodeID) int {
	around := func(x, y, n int) int { d := (x - y + n) % n; return min(d, n-d) }
	x, y := p.place[a], p.place[b]
	return around(x/columns, y/columns, rows) + around(x%columns, y%columns, columns)
}

// Types, Take and Tell make it a mesh.Protocol too, which is told of its links.
func (p *greedy) Types() []string { return nil }

// Take implements mesh.Protocol.
func (p *greedy) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.UnknownType
}

// Tell implements mesh.Protocol.
func (p *greedy) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start: // every link that is in contact counts as up
		for _, n := range p.env.Neighbours {
			p.down[n] = !p.env.InContact(n)
		}
	case mesh.NeighbourDown:
		if p.down[in.From] {
			return
		}
		p.down[in.From] = true
		c.RouteChanged(in.From, sim.NoNode, 0, 0) // so that the result says what the fault did
	case mesh.NeighbourUp:
		delete(p.down, in.From)
		c.RouteChanged(in.From, in.From, 0, 0)
	}
}
