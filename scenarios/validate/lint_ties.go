package validate

import (
	"time"

	"meshsim/sim"
)

// preferFewerHops shortens the routes to a destination where a path with fewer hops is as cheap. link_state
// prefers that path, and distance_vector may use it.
func (v *Survey) preferFewerHops(to sim.NodeID) {
	if v.costsInto == nil {
		v.costsInto = v.twoWayCosts()
	}
	reached := make([]bool, len(v.hops))
	reached[to], v.hops[to] = true, 0
	v.queue = append(v.queue[:0], to)
	for i := 0; i < len(v.queue); i++ {
		next := v.queue[i]
		rest, _, _ := v.used.Distance(next, to)
		for k, node := range v.into[next] {
			linkCost := v.costsInto[next][k]
			if reached[node] || v.hops[node] == noPath || linkCost == oneWay {
				continue
			}
			if cost, _, _ := v.used.Distance(node, to); cost != rest+linkCost {
				continue
			}
			if v.hops[next]+1 < v.hops[node] {
				v.hops[node], v.next[node] = v.hops[next]+1, next
			}
			reached[node], v.queue = true, append(v.queue, node)
		}
	}
}

// oneWay replaces the cost of a link that routing protocols don't use.
const oneWay time.Duration = -1

// twoWayCosts returns the cost of each link, in the order of Survey.into.
func (v *Survey) twoWayCosts() [][]time.Duration {
	costs := make([][]time.Duration, len(v.into))
	for i := range v.Mesh.Links {
		link, cost := &v.Mesh.Links[i], oneWay
		if v.Mesh.TwoWay(link) {
			cost = v.Mesh.Cost(link)
		}
		costs[link.To] = append(costs[link.To], cost)
	}
	return costs
}
