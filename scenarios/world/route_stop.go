package world

import (
	"cmp"
	"math"
	"slices"

	"meshsim/netmodel"
	"meshsim/sim"
)

// stop is an obstacle that a copy of the probe meets.
type stop struct {
	at   *visit
	next sim.NodeID // NoNode if the node sends nothing
	fate netmodel.Outcome
	why  obstacle
}

func (p stop) route() Route {
	return Route{Path: p.at.path(nil), Next: p.next, Fate: p.fate, obstacle: p.why}
}

func (s *routeSearch) stopAt(v *visit, why obstacle) {
	s.stops = append(s.stops, stop{at: v, next: sim.NoNode, why: why})
}

// decisiveStop returns the obstacle nearest to the destination, so that a dead end that no message
// needs doesn't get the blame. Among equals, it prefers a named obstacle, and then the latest.
func (s *routeSearch) decisiveStop() stop {
	if len(s.stops) == 1 && s.originStore == nil {
		return s.stops[0]
	}
	distance := s.distancesToDestination()
	var best stop
	bestRank := math.MaxInt
	for _, p := range s.stops {
		next := p.next
		if next == sim.NoNode {
			next = s.nearestNeighbour(p.at.node, distance)
		}
		rank := 2 * int(farAway)
		if next != sim.NoNode {
			rank = 2 * int(distance[next])
		}
		if p.why == noNextHop {
			p, rank = s.missingContact(p, next), rank+1
		}
		if rank <= bestRank {
			best, bestRank = p, rank
		}
	}
	return best
}

// endsAtBlock reports whether a failed search stopped at a node that blocks the origin or the
// destination. A block in a dead end of a flood doesn't count, since lifting it would not help.
func (s *routeSearch) endsAtBlock() bool {
	var distance []int32
	for _, p := range s.stops {
		node, builtIn := ask[routeAdvisor](s.w, p.at.node)
		blocksDestination := builtIn && node.Blocked(s.probe.Destination)
		if p.why != originBlocked && !blocksDestination {
			continue
		}
		if len(s.stops) == 1 {
			return true
		}
		if distance == nil {
			distance = s.distancesToDestination()
		}
		next := p.next
		if next == sim.NoNode {
			next = s.nearestNeighbour(p.at.node, distance)
		}
		if next != sim.NoNode && distance[next] != farAway {
			return true
		}
	}
	return false
}

// farAway is the distance of a node that has no path to the destination.
const farAway = int32(1 << 29)

// distancesToDestination returns the hops from each node to the destination in the forwarding
// graph, without the nodes that the probe has reached. The result is valid until the next call.
func (s *routeSearch) distancesToDestination() []int32 {
	distance := slices.Grow(s.distance[:0], len(s.w.nodes))[:len(s.w.nodes)]
	for i := range distance {
		distance[i] = farAway
	}
	distance[s.probe.Destination] = 0
	queue := append(s.path[:0], s.probe.Destination)
	for i := 0; i < len(queue) && s.graph != nil; i++ {
		for _, l := range s.graph.In(queue[i]) {
			if distance[l.From] == farAway && s.needsFewer[l.From] == unvisited && !l.BroadcastOnly && s.graph.Relays(l.From) {
				distance[l.From], queue = distance[l.To]+1, append(queue, l.From)
			}
		}
	}
	s.distance, s.path = distance, queue
	return distance
}

// nearestNeighbour returns the neighbour with the least distance, or NoNode if there is none.
func (s *routeSearch) nearestNeighbour(of sim.NodeID, distance []int32) sim.NodeID {
	neighbours := s.w.net.Neighbours(of)
	if len(neighbours) == 0 {
		return sim.NoNode
	}
	return slices.MinFunc(neighbours, func(a, b sim.NodeID) int { return cmp.Compare(distance[a], distance[b]) })
}

// missingContact names the link that a store without a next hop waits for, if that is down.
func (s *routeSearch) missingContact(p stop, next sim.NodeID) stop {
	if s.storeAt(p.at.node) != nil && next != sim.NoNode && s.w.net.Held(p.at.node, next) == netmodel.LinkDown {
		return stop{p.at, next, netmodel.LinkDown, linkObstacles[netmodel.LinkDown]}
	}
	return p
}
