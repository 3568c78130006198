package gen

import (
	"fmt"
	"slices"
	"time"

	"pgregory.net/rapid"

	"meshsim/internal/testcache"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// Graph is a connected graph over nodes n0 to n(Nodes−1).
type Graph struct {
	Nodes int
	Pairs [][2]int // each link once, smaller end first
}

// Connected draws connected graphs of 2 to most nodes (most is at least 2). Half of
// them are from the upper three fifths of that range: bugs in small graphs are simple,
// but many show only in larger ones. A random tree connects the nodes, and further
// links make cycles.
func Connected(most int) *rapid.Generator[Graph] {
	return connected(func(t *rapid.T) int { return size(t, most) })
}

// ConnectedBetween is Connected for least to most nodes, with all sizes equally likely.
func ConnectedBetween(least, most int) *rapid.Generator[Graph] {
	return connected(func(t *rapid.T) int { return least + Uniform(t, most-least+1, "nodes") })
}

// Long draws graphs whose longest route has at least a third as many hops as there are nodes. Routes in the graphs
// of Connected grow only with the logarithm. As there, the first links are a spanning tree.
func Long(nodes int) *rapid.Generator[Graph] {
	return rapid.Custom(func(t *rapid.T) Graph {
		testcache.DependOnRapid()
		g := Graph{Nodes: nodes}
		for i := 1; i < nodes; i++ {
			g.Pairs = append(g.Pairs, [2]int{max(i-2-Uniform(t, 2, "parent"), 0), i})
		}
		for i := 2; i < nodes; i++ {
			if rapid.Bool().Draw(t, "cycle") {
				g.Pairs = append(g.Pairs, [2]int{i - 1, i})
			}
		}
		return g
	})
}

// Star returns the graph in which n0 is linked to all other nodes.
func Star(nodes int) Graph {
	g := Graph{Nodes: nodes}
	for leaf := 1; leaf < nodes; leaf++ {
		g.Pairs = append(g.Pairs, [2]int{0, leaf})
	}
	return g
}

func connected(nodes func(*rapid.T) int) *rapid.Generator[Graph] {
	return rapid.Custom(func(t *rapid.T) Graph {
		testcache.DependOnRapid()
		g := Graph{Nodes: nodes(t)}
		seen := map[[2]int]bool{}
		link := func(a, b int) {
			if pair := [2]int{min(a, b), max(a, b)}; a != b && !seen[pair] {
				seen[pair] = true
				g.Pairs = append(g.Pairs, pair)
			}
		}
		for i := 1; i < g.Nodes; i++ {
			link(i, Uniform(t, i, "parent"))
		}
		for range rapid.IntRange(0, g.Nodes).Draw(t, "extra") {
			link(Uniform(t, g.Nodes, "a"), Uniform(t, g.Nodes, "b"))
		}
		return g
	})
}

func size(t *rapid.T, most int) int {
	large := max(2, most*2/5+1)
	if most > 3 && rapid.Bool().Draw(t, "large") {
		return large + Uniform(t, most-large+1, "nodes")
	}
	return 2 + Uniform(t, min(large, most-1), "nodes")
}

// Uniform draws from 0 to n−1 uniformly. The generators of rapid prefer small values,
// which would turn every tree into a star.
func Uniform(t *rapid.T, n int, label string) int {
	value := 0
	for _, bit := range rapid.SliceOfN(rapid.Bool(), 10, 10).Draw(t, label) {
		value *= 2
		if bit {
			value++
		}
	}
	return value * n >> 10
}

// Some draws from least to most different nodes, or all if there are fewer.
func (g Graph) Some(t *rapid.T, least, most int, label string) (ids []string) {
	for range rapid.IntRange(min(least, g.Nodes), min(most, g.Nodes)).Draw(t, label) {
		i := Uniform(t, g.Nodes, label)
		for slices.Contains(ids, ID(i)) {
			i = (i + 1) % g.Nodes
		}
		ids = append(ids, ID(i))
	}
	return ids
}

// ID returns the id of node i.
func ID(i int) string { return fmt.Sprintf("n%d", i) }

// Scenario returns the graph as a scenario. Each direction of each link gets its own
// latency: from few values, so that many paths tie, or from many, so that none do.
func (g Graph) Scenario(t *rapid.T) *scenarios.Scenario {
	s := &scenarios.Scenario{
		Name:     "drawn",
		Seed:     1,
		Duration: time.Minute,
		Topology: schema.Topology{Kind: schema.OwnLinks{Nodes: int64(g.Nodes)}},
		Routing:  schema.Routing{MaxHops: 255},
	}
	latency := Few
	if rapid.Bool().Draw(t, "many latencies") {
		latency = Many
	}
	for _, pair := range g.Pairs {
		for _, ends := range [][2]int{pair, {pair[1], pair[0]}} {
			l := schema.Constant(latency.Draw(t, "latency"))
			s.Links = append(s.Links, schema.Links{From: ID(ends[0]), To: ID(ends[1]), Latency: &l})
		}
	}
	return s
}

// Few draws one of four latencies, Many one of millions.
var (
	Few  = rapid.Map(rapid.Int64Range(1, 4), func(k int64) time.Duration { return time.Duration(k) * time.Millisecond })
	Many = rapid.Map(rapid.Int64Range(1, 20_000_000), func(ns int64) time.Duration { return time.Duration(ns) })
)
