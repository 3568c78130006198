package routing

import (
	"time"

	"meshsim/sim"
)

// pathFinder computes a node's shortest paths from adverts.
type pathFinder struct {
	routes []path // by destination
	before []path // by the previous find
	done   []bool
	open   []reached // in the order of cost and hops; a node is there again if it got a shorter path
}

// reached is a node with the length of a path to it.
type reached struct {
	cost time.Duration
	hops int32
	node sim.NodeID
}

// path is the best known path to a node: the one of least cost, then fewest hops, then
// the next hop that the node ranks first. This order strictly increases along a path, so nodes that know the
// same links never form a loop.
type path struct {
	cost time.Duration
	hops int32
	next sim.NodeID // NoNode: no path
}

func (p path) less(q path, ranking sim.Ranking) bool {
	if p.cost != q.cost {
		return p.cost < q.cost
	}
	if p.hops != q.hops {
		return p.hops < q.hops
	}
	return ranking.Less(p.next, q.next)
}

func newPathFinder(nodes int) pathFinder {
	f := pathFinder{routes: make([]path, nodes), before: make([]path, nodes), done: make([]bool, nodes)}
	f.reset()
	return f
}

// reset forgets all routes.
func (f *pathFinder) reset() {
	for i := range f.routes {
		f.routes[i] = path{next: sim.NoNode}
	}
}

// next returns the next hop to a destination.
func (f *pathFinder) next(d sim.NodeID) (sim.NodeID, bool) {
	if uint(d) >= uint(len(f.routes)) {
		return sim.NoNode, false
	}
	next := f.routes[d].next
	return next, next != sim.NoNode
}

// find computes the paths from a node over the links that both ends advertise. It is
// Dijkstra's algorithm ("A note on two problems in connexion with graphs", 1959) with a
// sorted list, to whose end most nodes belong.
func (f *pathFinder) find(base []advertEntry, self sim.NodeID, ranking sim.Ranking) {
	f.routes, f.before = f.before, f.routes
	f.reset()
	clear(f.done)
	f.open = append(f.open[:0], reached{node: self})
	for i := 0; i < len(f.open); i++ { // more are added in the loop
		at := f.open[i].node
		if f.done[at] {
			continue
		}
		f.done[at] = true
		a := base[at].advert
		if a == nil {
			continue
		}
		here := f.routes[at]
		for _, l := range a.links {
			if f.done[l.to] {
				continue
			}
			p := path{here.cost + l.cost, here.hops + 1, here.next}
			if at == self {
				p.next = l.to
			}
			known := f.routes[l.to]
			if known.next != sim.NoNode && !p.less(known, ranking) || !bothAdvertise(base, a, l.to) {
				continue
			}
			if f.routes[l.to] = p; known.next == sim.NoNode || p.cost != known.cost || p.hops != known.hops {
				f.reach(reached{p.cost, p.hops, l.to})
			}
		}
	}
}

// reach adds to the open nodes. It is farther than the current one, and so comes after it.
func (f *pathFinder) reach(r reached) {
	i := len(f.open)
	for f.open = append(f.open, r); f.open[i-1].cost > r.cost || f.open[i-1].cost == r.cost && f.open[i-1].hops > r.hops; i-- {
		f.open[i] = f.open[i-1]
	}
	f.open[i] = r
}

// bothAdvertise reports whether the other end advertises an advertised link too.
func bothAdvertise(base []advertEntry, a *advert, to sim.NodeID) bool {
	back := base[to].advert
	return back != nil && back.leadsTo(a.origin)
}
