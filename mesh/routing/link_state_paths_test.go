package routing

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
)

// The reference improves paths until none gets better. Few different costs, 0 among them, make
// many ties.
func TestPathsAreTheBestOnes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := sim.NodeID(rapid.IntRange(6, 14).Draw(t, "nodes"))
		base := make([]advertEntry, n)
		for from := range n {
			base[from].advert = &advert{origin: from}
			for to := range n {
				if cost := time.Duration(rapid.IntRange(-1, 2).Draw(t, "cost")); cost >= 0 && to != from {
					base[from].advert.links = append(base[from].advert.links, adjacency{to, cost})
				}
			}
		}
		var ranking sim.Ranking
		if seed := rapid.IntRange(0, 3).Draw(t, "seed"); seed > 0 {
			ranking = sim.Seed(seed).Ranking(strings.Split("abcdefghijklmn", ""))
		}
		want := newPathFinder(int(n)).routes
		for range n * n {
			for from := range n {
				for _, l := range base[from].advert.links {
					p := path{want[from].cost + l.cost, want[from].hops + 1, want[from].next}
					if from == 0 {
						p.next = l.to
					}
					if l.to != 0 && p.next != sim.NoNode && base[l.to].advert.leadsTo(from) && (want[l.to].next == sim.NoNode || p.less(want[l.to], ranking)) {
						want[l.to] = p
					}
				}
			}
		}
		f := newPathFinder(int(n))
		f.find(base, 0, ranking)
		require.Equal(t, want, f.routes)
	})
}

// Node 5 is reached first over 2 and 3. Node 4 is as far, and reached later, but by fewer hops: it
// has to come before 5, to which it offers an equal path with a smaller next hop.
func TestFewerHopsComeFirstAtEqualCost(t *testing.T) {
	var base []advertEntry
	for from, links := range [][]adjacency{{{1, 1}, {2, 0}}, {{0, 1}, {4, 1}}, {{0, 0}, {3, 0}}, {{2, 0}, {5, 2}}, {{1, 1}, {5, 0}}, {{3, 2}, {4, 0}}} {
		base = append(base, advertEntry{advert: &advert{origin: sim.NodeID(from), links: links}})
	}
	f := newPathFinder(len(base))
	f.find(base, 0, sim.Ranking{})
	require.Equal(t, path{cost: 2, hops: 3, next: 1}, f.routes[5])
}
