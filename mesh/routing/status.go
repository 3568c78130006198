package routing

import (
	"time"

	"meshsim/mesh"
	"meshsim/sim"
)

func (h *neighbourTable) adjacencyList() []mesh.Adjacency {
	all := []mesh.Adjacency{}
	for i := range h.links {
		l := &h.links[i]
		all = append(all, mesh.Adjacency{Neighbour: h.Names[l.to], CostNS: int64(l.cost), Heard: l.heard, Adjacent: l.adjacent})
	}
	return all
}

// Knowledge returns what the node has learnt.
func (l *LinkState) Knowledge() *mesh.Knowledge {
	k := &mesh.Knowledge{Seqno: l.seqno, Adjacencies: l.adjacencyList()}
	for origin := range l.database {
		a := l.database[origin].advert
		if a == nil {
			continue
		}
		age := time.Duration(int64(l.ticks)-l.database[origin].born) * l.Hello
		known := mesh.KnownAdvert{Origin: l.Names[origin], Seqno: a.seqno, AgeNS: int64(age), Links: []mesh.Cost{}}
		for _, to := range a.links {
			known.Links = append(known.Links, mesh.Cost{To: l.Names[to.to], CostNS: int64(to.cost)})
		}
		k.Adverts = append(k.Adverts, known)
	}
	return k
}

// Knowledge returns what the node has learnt.
func (d *DistanceVector) Knowledge() *mesh.Knowledge {
	k := &mesh.Knowledge{Seqno: d.stable.seqno, Adjacencies: d.adjacencyList()}
	for to := range d.routes {
		feasible, route := d.stable.feasible[to], d.routes[to]
		if feasible == (distance{}) {
			continue
		}
		known := mesh.KnownRoute{Destination: d.Names[to], Feasible: mesh.Feasible{MetricNS: int64(feasible.metric), Seqno: feasible.seqno}}
		if next := d.next(sim.NodeID(to)); next != sim.NoNode {
			known.Next = d.Names[next]
			known.MetricNS = int64(route.metric)
			known.Seqno = route.seqno
		}
		k.Routes = append(k.Routes, known)
	}
	return k
}
