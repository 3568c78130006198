package validate

import "meshsim/sim"

// preferFewerHops shortens the routes to a destination where a path with fewer hops is as cheap. link_state
// prefers that path, and distance_vector may use it.
func (v *Survey) preferFewerHops(to sim.NodeID) {
	reached := make([]bool, len(v.hops))
	reached[to], v.hops[to] = true, 0
	v.queue = append(v.queue[:0], to)
	for i := 0; i < len(v.queue); i++ {
		next := v.queue[i]
		rest, _, _ := v.used.Distance(next, to)
		for _, node := range v.into[next] {
			if reached[node] || v.hops[node] == noPath {
				continue
			}
			link := v.Mesh.Link(node, next)
			if cost, _, _ := v.used.Distance(node, to); !v.Mesh.TwoWay(link) || cost != rest+v.Mesh.Cost(link) {
				continue
			}
			if v.hops[next]+1 < v.hops[node] {
				v.hops[node], v.next[node] = v.hops[next]+1, next
			}
			reached[node], v.queue = true, append(v.queue, node)
		}
	}
}
