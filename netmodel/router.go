package netmodel

import (
	"errors"
	"fmt"
	"time"

	"meshsim/sim"
)

// Router finds the routes of a Network that carries nothing. It keeps no state of links,
// which takes most of a network's memory.
type Router struct{ routes *routes }

// NewRouter returns a router over links 0 … links−1, ascending by their ends. It refuses
// what New does.
func NewRouter(keys []string, links int, link func(i int) LinkSpec) (*Router, error) {
	if len(keys) == 0 {
		return nil, errors.New("a network needs at least one node")
	}
	first := make([]int32, len(keys)+1)
	from, to, mean := make([]sim.NodeID, links), make([]sim.NodeID, links), make([]time.Duration, links)
	twoWay := make([]bool, links)
	var last Ends
	for i := range links {
		s := link(i)
		err := errors.Join(s.checkEnds(len(keys)), s.check(len(keys)))
		switch order := compareEnds(last, s.ends()); {
		case err != nil:
		case i > 0 && order == 0:
			err = errors.New("given twice")
		case i > 0 && order > 0:
			err = errors.New("out of order")
		}
		if err != nil {
			return nil, fmt.Errorf("link %d: %w", i, err)
		}
		last = s.ends()
		first[s.From+1]++
		from[i], to[i], mean[i], twoWay[i] = s.From, s.To, s.Latency.Mean(), s.TwoWay
	}
	for i := range keys {
		first[i+1] += first[i]
	}
	r := newRoutes(newLinkTable(first, from, to, mean))
	r.requireReverse(twoWay)
	return &Router{r}, nil
}

// SetRanking decides between paths of equal cost, like Network.SetRanking.
func (r *Router) SetRanking(ranking sim.Ranking) { r.routes.setRanking(ranking) }

// NextHop is as of a Network.
func (r *Router) NextHop(from, to sim.NodeID) (sim.NodeID, bool) { return r.routes.nextHop(from, to) }

// Distance is as of a Network.
func (r *Router) Distance(from, to sim.NodeID) (latency time.Duration, hops int, ok bool) {
	return r.routes.distance(from, to)
}

// Without calls f while some links are down, which may be named twice.
func (r *Router) Without(down []Ends, f func()) {
	links := &r.routes.links
	var taken []int32
	take := func(i int32) {
		if i != noLink && links.up[i] {
			links.up[i] = false
			taken = append(taken, i)
		}
	}
	for _, e := range down {
		i := links.find(e.From, e.To)
		take(i)
		if w := r.routes.twoWay; w != nil && i != noLink && w.reverse[i] != noLink && w.needs[w.reverse[i]] == i {
			take(w.reverse[i])
		}
	}
	r.routes.version++
	f()
	for _, i := range taken {
		links.up[i] = true
	}
	r.routes.version++
}
