package netmodel

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

// A large network begins to repair its trees after some changes. Its reports must go on matching new searches.
func TestRepairsOfLargeNetworks(t *testing.T) {
	const nodes = maxTreeNodes + 4
	draws := rand.New(rand.NewPCG(1, 2))
	first := []int32{0}
	var from, to []sim.NodeID
	var mean []time.Duration
	for v := range nodes {
		for w := range nodes {
			if d := (w - v + nodes) % nodes; d == 1 || d == 7 || d == nodes-1 || d == nodes-20 {
				from, to, mean = append(from, sim.NodeID(v)), append(to, sim.NodeID(w)), append(mean, time.Duration(1+draws.IntN(2)))
			}
		}
		first = append(first, int32(len(to)))
	}
	r := newRoutes(newLinkTable(first, from, to, mean))
	n := &Network{routes: r, used: r, usedBefore: r, keys: make([]string, nodes)}
	for range 3 * manyChanges {
		before := r.without(nil)
		r.beginChange()
		link := draws.Int32N(20) // few links, so that they also come back
		r.change.toggled = append(r.change.toggled, link, link+20)
		r.apply()
		var got, want []Route
		n.RouteChanges(func(route Route) { got = append(got, route) })
		after := r.without(nil)
		for d := range sim.NodeID(nodes) {
			yieldDifferences(before.tree(d), after.tree(d), func(route Route) { want = append(want, route) })
			next, _ := r.nextHop(1, d)
			require.Equal(t, after.tree(d).entries[1].next, next)
		}
		require.Equal(t, want, got)
	}
	require.Len(t, r.trees, nodes)
}
