package netmodel

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/tests/testsize"
)

// The links of a ring with chords come and go, so that islands form, join the rest and leave it.
// Routes must be those of a search of the whole network.
func TestRoutesOnIslands(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct{ nodes, latencies int }{{96, 3}, {maxTreeNodes + 1, 3}, {minMaskNodes, 1}} {
		t.Run(fmt.Sprint(c.nodes), func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			var first []int32
			var from, to []sim.NodeID
			var mean []time.Duration
			keys := make([]string, c.nodes)
			for v := range c.nodes {
				first, keys[v] = append(first, int32(len(to))), fmt.Sprint(v)
				ends := []int{(v + 1) % c.nodes, (v + 2) % c.nodes, (v + c.nodes - 1) % c.nodes, (v + c.nodes - 2) % c.nodes}
				for _, end := range slices.Sorted(slices.Values(ends)) {
					from, to, mean = append(from, sim.NodeID(v)), append(to, sim.NodeID(end)), append(mean, time.Duration(1+random.IntN(c.latencies)))
				}
			}
			r := newRoutes(newLinkTable(append(first, int32(len(to))), from, to, mean))
			r.setRanking(sim.Seed(1).Ranking(keys))
			for i := range r.links.up { // one half is connected, the other in pieces
				r.links.up[i] = int(from[i]) < c.nodes/2 || random.IntN(5) < 2 && from[i]/8 == to[i]/8
			}
			n := &Network{routes: r, used: r, usedBefore: r, keys: keys}
			was, onIslands := allTrees(r), 0
			const changes = 25
			for range changes {
				r.beginChange()
				r.change.toggled = append(r.change.toggled, int32(len(to)-1-random.IntN(len(to)*6/10)))
				r.apply()
				now := allTrees(r)
				var got, want []Route
				n.RouteChanges(func(route Route) { got = append(got, route) })
				if r.islandHops > 0 {
					onIslands++
				}
				for d := range now {
					yieldDifferences(&was[d], &now[d], func(route Route) { want = append(want, route) })
				}
				require.Equal(t, want, got)
				for i := range c.nodes { // from near the change first, while islands are searched
					v := (from[r.change.toggled[0]] + sim.NodeID(i)) % sim.NodeID(c.nodes)
					for d := max(0, v-4); d < min(v+4, sim.NodeID(c.nodes)); d++ {
						if next, _ := n.NextHop(v, d); next != now[d].entries[v].next {
							t.Fatalf("the next hop from %d to %d is %d, want %d", v, d, next, now[d].entries[v].next)
						}
					}
				}
				was = now
			}
			require.Greater(t, onIslands, 3)
			require.Less(t, onIslands, changes)
		})
	}
}

// allTrees returns the paths to each destination without using or changing any cache.
func allTrees(r *routes) []tree {
	var g linkGraph
	var s search
	g.arrange(&r.links)
	trees := make([]tree, len(r.slot))
	for d := range trees {
		s.build(&trees[d], &g, sim.NodeID(d))
	}
	return trees
}
