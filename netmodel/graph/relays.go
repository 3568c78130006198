package graph

import (
	"slices"

	"meshsim/netmodel"
	"meshsim/sim"
)

// Restrict keeps routes from passing through the mute nodes, and from using the refused directed
// links. It also applies to all that follows from routes: paths, cuts, cut points, bridges,
// failures and suggestions. The other measures still describe all links.
func (g *Graph) Restrict(mute []int, refused [][2]int) error {
	if len(mute) == 0 && len(refused) == 0 {
		return nil
	}
	for _, node := range mute {
		if g.relays(node) {
			g.sink[node], g.owner = len(g.owner), append(g.owner, node)
		}
	}
	isRefused := map[[2]int]bool{}
	for _, l := range refused {
		isRefused[l] = true
	}
	g.usable = slices.DeleteFunc(slices.Clone(g.usable), func(l Link) bool { return isRefused[[2]int{l.From, l.To}] })
	return g.makeRouter()
}

// relays reports whether routes may pass through a node.
func (g *Graph) relays(node int) bool { return g.sink[node] == node }

// makeRouter creates the router over the usable links between vertices.
func (g *Graph) makeRouter() (err error) {
	links := g.usable
	if len(g.owner) > len(g.names) {
		links = slices.Clone(links)
		for i := range links {
			links[i].To = g.sink[links[i].To]
		}
		slices.SortFunc(links, compareLinks)
	}
	g.router, err = netmodel.NewRouter(g.namesOf(g.owner), len(links), func(i int) netmodel.LinkSpec {
		l := &links[i]
		cost := l.Latency
		if g.cost != nil {
			cost = g.cost(l.From, g.owner[l.To])
		}
		return netmodel.LinkSpec{From: sim.NodeID(l.From), To: sim.NodeID(l.To), Latency: netmodel.Constant(cost), Bandwidth: l.Bandwidth}
	})
	if err == nil {
		g.SetRanking(g.ranking)
	}
	return err
}

// restrictions returns the arguments of Restrict that give a part of g the same restrictions. now
// is as in Without.
func (g *Graph) restrictions(now []int) (mute []int, refused [][2]int) {
	for _, node := range g.owner[len(g.names):] {
		if now[node] >= 0 {
			mute = append(mute, now[node])
		}
	}
	usable := g.usable
	for _, l := range g.links {
		if len(usable) > 0 && usable[0] == l {
			usable = usable[1:]
		} else {
			refused = append(refused, [2]int{now[l.From], now[l.To]})
		}
	}
	return mute, refused
}
