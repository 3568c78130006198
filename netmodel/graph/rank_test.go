package graph

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/netmodel"
)

// drawFragile adds most of a random tree to a generated graph and removes some other links, which
// gives many cut points and equally good new links.
func drawFragile(t *rapid.T, least int64) *Graph {
	g := drawGraph(t, 11, least)
	n := g.Nodes() + 3
	links := slices.Clone(g.links[:rapid.IntRange(0, len(g.links)).Draw(t, "kept")])
	for v := 1; v < n; v++ {
		parent := v - rapid.IntRange(1, v).Draw(t, "parent")
		for _, l := range []Link{{From: v, To: parent, Latency: 2}, {From: parent, To: v, Latency: 2}} {
			exists := slices.ContainsFunc(links, func(x Link) bool { return x.From == l.From && x.To == l.To })
			if !exists && rapid.IntRange(0, 9).Draw(t, "omit") < 9 {
				links = append(links, l)
			}
		}
	}
	return newGraph(t, n, links)
}

// eachFailure calls f with the arguments of Lose for each single failure.
func eachFailure(g *Graph, f func(nodes []int, links [][2]int)) {
	for v := range g.Nodes() {
		f([]int{v}, nil)
	}
	for _, e := range g.Edges() {
		f(nil, [][2]int{e, {e[1], e[0]}})
	}
}

// bruteFailure compares the distances of all pairs before and after a failure.
func bruteFailure(g *Graph, before [][]int64, nodes []int, links [][2]int) (f Failure) {
	left, now := g.Without(nodes, links)
	after := left.latencyDistances()
	var kept, added int64
	g.eachPair(func(a, b int) {
		switch {
		case now[a] < 0 || now[b] < 0 || before[a][b] == unreachable:
		case after[now[a]][now[b]] == unreachable:
			f.PairsCut++
		default:
			more := after[now[a]][now[b]] - before[a][b]
			kept, added = kept+1, added+more
			f.PairsSlower += int(min(more, 1))
			f.MaxAddedLatencyNS = max(f.MaxAddedLatencyNS, more)
		}
	})
	f.AddedLatencyNS = added / max(kept, 1)
	f.NeededHops = bruteHops(left)
	return f
}

// bruteHops relaxes all links until each pair has the longest of its cheapest routes.
func bruteHops(g *Graph) (most int) {
	for source := range g.Nodes() {
		cost, hops := slices.Repeat([]int64{infinite}, g.Nodes()), make([]int, g.Nodes())
		cost[source] = 0
		for range g.Nodes() {
			for _, l := range g.usable {
				if cost[l.From] == infinite || l.From != source && !g.relays(l.From) {
					continue
				}
				c := cost[l.From] + max(int64(g.routeCost(Route{l.Latency, []int{l.From, l.To}})), 1)
				if c < cost[l.To] || c == cost[l.To] && hops[l.From] >= hops[l.To] {
					cost[l.To], hops[l.To] = c, hops[l.From]+1
				}
			}
		}
		most = max(most, slices.Max(hops))
	}
	return most
}

func TestNeededHopsFollowTheCosts(t *testing.T) {
	var links []Link
	for v := range 5 {
		links = append(links, Link{From: v, To: (v + 1) % 5, Latency: 1}, Link{From: (v + 1) % 5, To: v, Latency: 1})
	}
	g := newGraph(t, 5, links)
	require.Equal(t, 2, g.NeededHops())
	require.NoError(t, g.SetCosts(func(from, to int) time.Duration {
		if from+to == 1 {
			return 100
		}
		return 1
	}))
	require.Equal(t, 4, g.NeededHops())
	failures, err := g.RankFailures(false)
	require.NoError(t, err)
	for _, f := range failures {
		require.Equal(t, map[string]int{"node": 3, "link": 4}[f.Kind], f.NeededHops, f.Name)
	}
}

func TestRankFailuresAgainstBruteForce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := drawFragile(t, 0)
		links := slices.Clone(g.links)
		for i := range links {
			links[i].Latency *= 1000 // so that the means are not rounded to 0
		}
		g = newGraph(t, g.Nodes(), links)
		var want []Failure
		before := g.latencyDistances()
		eachFailure(g, func(nodes []int, links [][2]int) {
			f := bruteFailure(g, before, nodes, links)
			require.Equal(t, g.Lose(nodes, links).PairsCut, f.PairsCut)
			if nodes != nil {
				f.Kind, f.Name = "node", g.Name(nodes[0])
			} else {
				f.Between = g.namesOf(links[0][:])
				f.Kind, f.Name = "link", f.Between[0]+"-"+f.Between[1]
			}
			want = append(want, f)
		})
		slices.SortStableFunc(want, func(a, b Failure) int {
			return cmp.Or(b.PairsCut-a.PairsCut, int(b.AddedLatencyNS-a.AddedLatencyNS))
		})
		got, err := g.RankFailures(false)
		require.NoError(t, err)
		require.Equal(t, want, got)
		require.Equal(t, bruteHops(g), g.NeededHops())
	})
}

// totalCut sums the pairs cut by RankFailures, which shares no algorithm with Suggest.
func totalCut(t require.TestingT, g *Graph) (total int64) {
	failures, err := g.RankFailures(false)
	require.NoError(t, err)
	for _, f := range failures {
		total += int64(f.PairsCut)
	}
	return total
}

func TestSuggestAgainstBruteForce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := drawFragile(t, 1)
		n := g.Nodes()
		places := make([]netmodel.Place, n)
		for i := range places {
			if x := rapid.Int64Range(0, 5).Draw(t, "x"); x < 5 {
				places[i] = netmodel.Place{Kind: netmodel.InSquare, X: x << 29}
			}
		}
		got, err := g.Suggest(3, places, false)
		require.NoError(t, err)
		want := []Suggestion{}
		for len(want) < 3 {
			before, next := totalCut(t, g), g
			if len(want) < len(got) {
				checkAlternatives(t, g, &got[len(want)])
			}
			best, shortest := Suggestion{TotalBefore: before, Total: before}, 0.0
			for _, pair := range slices.SortedFunc(slices.Values(full(n)), comparePairs) {
				a, b := pair[0], pair[1]
				if slices.Contains(g.Neighbours(a), b) {
					continue
				}
				with := newGraph(t, n, append(slices.Clone(g.links), Link{From: a, To: b}, Link{From: b, To: a}))
				length, known := 2.0, places[a].Kind != netmodel.Nowhere && places[b].Kind != netmodel.Nowhere
				if known {
					length = float64(max(places[a].X-places[b].X, places[b].X-places[a].X)) / (1 << 32)
				}
				if total := totalCut(t, with); total < best.Total || total == best.Total && length < shortest {
					best.Between, best.Total, best.Length, shortest, next = g.namesOf(pair[:]), total, nil, length, with
					if known {
						best.Length = &length
					}
				}
			}
			if next == g {
				break
			}
			want, g = append(want, best), next
		}
		require.Equal(t, want, got)
	})
}

// checkAlternatives checks the totals of a suggestion's alternatives, and removes them.
func checkAlternatives(t *rapid.T, g *Graph, s *Suggestion) {
	seen := [][]string{s.Between}
	for _, other := range s.Alternatives {
		a, b := slices.Index(g.names, other.Between[0]), slices.Index(g.names, other.Between[1])
		with := newGraph(t, g.Nodes(), append(slices.Clone(g.links), Link{From: a, To: b}, Link{From: b, To: a}))
		require.Equal(t, totalCut(t, with), other.Total)
		require.Less(t, other.Total, s.TotalBefore)
		require.NotContains(t, seen, other.Between)
		seen = append(seen, other.Between)
	}
	s.Alternatives = nil
}

// A long one-way line has sets of components that span several machine words.
func TestSuggestOnAOneWayLine(t *testing.T) {
	const n = 150
	var links []Link
	for _, p := range line(n) {
		links = append(links, Link{From: p[0], To: p[1]})
	}
	g := newGraph(t, n, links)
	got, err := g.Suggest(2, make([]netmodel.Place, n), false)
	require.NoError(t, err)
	require.Len(t, got, 2)
	for _, s := range got {
		assert.Equal(t, totalCut(t, g), s.TotalBefore)
		a, _ := g.Find(s.Between[0])
		b, _ := g.Find(s.Between[1])
		links = append(links, Link{From: a, To: b}, Link{From: b, To: a})
		g = newGraph(t, n, links)
		assert.Equal(t, totalCut(t, g), s.Total)
	}
}

func TestLargeGraphsAreRefused(t *testing.T) {
	var cost *CostError
	g := newBidirectional(t, 4000, line(4000)...)
	_, err := g.RankFailures(false)
	assert.ErrorAs(t, err, &cost)
	_, err = g.Suggest(1, make([]netmodel.Place, 4000), false)
	assert.ErrorAs(t, err, &cost)
	_, err = newGraph(t, 5001, nil).Suggest(1, nil, true)
	assert.EqualError(t, err, "the graph has 5001 nodes; allowed: at most 5000")
}

// Latencies of 1 to 3 make many routes of equal cost but different length.
func TestNeededHopsCountTheLongestOfEqualRoutes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const n = 6
		var links []Link
		for i := range n * n {
			if latency := rapid.IntRange(0, 3).Draw(t, "latency"); latency > 0 && i/n != i%n {
				links = append(links, Link{From: i / n, To: i % n, Latency: time.Duration(latency)})
			}
		}
		g := newGraph(t, n, links)
		require.Equal(t, bruteHops(g), g.NeededHops())
		failures, err := g.RankFailures(false)
		require.NoError(t, err)
		var want, got []int
		eachFailure(g, func(nodes []int, links [][2]int) {
			left, _ := g.Without(nodes, links)
			want = append(want, bruteHops(left))
		})
		for _, f := range failures {
			got = append(got, f.NeededHops)
		}
		require.ElementsMatch(t, want, got)
	})
}
