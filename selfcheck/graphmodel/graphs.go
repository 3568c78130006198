package graphmodel

import (
	"math"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Graph is an adjacency matrix over the nodes n0, n1, …
type Graph [][]bool

func newGraph(n int) Graph {
	g := make(Graph, n)
	for i := range g {
		g[i] = make([]bool, n)
	}
	return g
}

func (g Graph) set(a, b int, linked bool) { g[a][b], g[b][a] = linked, linked }

// where returns the graph of the pairs a < b that meet a condition.
func where(n int, linked func(a, b int) bool) Graph {
	g := newGraph(n)
	for b := range n {
		for a := range b {
			g.set(a, b, linked(a, b))
		}
	}
	return g
}

// New returns the graph of a topology whose nodes have the given keys, or nil if it isn't generated.
func New(kind schema.TopologyKind, seed sim.Seed, keys []string) Graph {
	n, d := len(keys), &draws{seed: seed, keys: keys}
	switch k := kind.(type) {
	case schema.Line:
		return where(n, func(a, b int) bool { return b == a+1 })
	case schema.Ring:
		return where(n, func(a, b int) bool { return b == a+1 || b-a == n-1 })
	case schema.Star:
		return where(n, func(a, _ int) bool { return a == 0 })
	case schema.Full:
		return where(n, func(int, int) bool { return true })
	case schema.Tree:
		return where(n, func(a, b int) bool { return a == (b-1)/int(k.Branching) })
	case schema.Grid:
		return lattice(int(k.Rows), int(k.Columns), false)
	case schema.Torus:
		return lattice(int(k.Rows), int(k.Columns), true)
	case schema.Random:
		return d.first(k.Connected, func() Graph { return d.random(sim.Ratio(k.P)) })
	case schema.Geometric:
		return d.first(k.Connected, func() Graph { return d.geometric(float64(k.Radius) / float64(schema.Side)) })
	case schema.SmallWorld:
		return d.first(k.Connected, func() Graph { return d.smallWorld(int(k.K), sim.Ratio(k.Rewire)) })
	case schema.ScaleFree:
		return d.scaleFree(int(k.Attach))
	}
	return nil
}

func lattice(rows, columns int, wraps bool) Graph {
	steps := func(a, b, side int) int {
		d := max(a-b, b-a)
		if wraps {
			return min(d, side-d)
		}
		return d
	}
	return where(rows*columns, func(a, b int) bool {
		return steps(a/columns, b/columns, rows)+steps(a%columns, b%columns, columns) == 1
	})
}

// draws are the random values of one attempt at a graph.
type draws struct {
	seed    sim.Seed
	keys    []string
	attempt uint64
}

func (d *draws) of(path string, source uint64, copy int) [4]uint64 {
	return d.seed.Stream("topology/"+path).Block(sim.Key{Source: source, N: d.attempt}, uint32(copy), 0)
}

// maxAttempts is the most attempts that the simulator makes at a connected graph.
const maxAttempts = 1000

// first returns the first graph that is connected, or the very first if it needn't be.
func (d *draws) first(connected *bool, draw func() Graph) Graph {
	for ; ; d.attempt++ {
		if g := draw(); connected != nil && !*connected || g.isConnected() || d.attempt == maxAttempts {
			return g
		}
	}
}

func (g Graph) isConnected() bool {
	reached, seen := []int{0}, make([]bool, len(g))
	seen[0] = true
	for i := 0; i < len(reached); i++ {
		for next, linked := range g[reached[i]] {
			if linked && !seen[next] {
				reached, seen[next] = append(reached, next), true
			}
		}
	}
	return len(reached) == len(g)
}

func (d *draws) random(p sim.Ratio) Graph {
	return where(len(d.keys), func(a, b int) bool {
		low, high := min(d.keys[a], d.keys[b]), max(d.keys[a], d.keys[b])
		return p.Hit(d.of(low+"-"+high, sim.Hash(high), 0)[0])
	})
}

func (d *draws) geometric(radius float64) Graph {
	const side = 1 << 32
	var x, y []float64
	for _, key := range d.keys {
		words := d.of(key+"/pos", 0, 0)
		x, y = append(x, float64(words[0]/side)), append(y, float64(words[1]/side))
	}
	return where(len(d.keys), func(a, b int) bool { return math.Hypot(x[a]-x[b], y[a]-y[b]) <= math.Floor(radius*side) })
}

// smallWorld rewires the ring lap by lap. A link moves to the free node with the highest score.
func (d *draws) smallWorld(k int, rewire sim.Ratio) Graph {
	n := len(d.keys)
	g := where(n, func(a, b int) bool { return min(b-a, n-(b-a)) <= k/2 })
	for lap := 1; lap <= k/2; lap++ {
		for i, key := range d.keys {
			if !rewire.Hit(d.of(key+"/rewire", uint64(lap), 0)[0]) {
				continue
			}
			target, best := -1, uint64(0)
			for other, linked := range g[i] {
				if score := d.of(key+"/target", sim.Hash(d.keys[other]), lap)[0]; other != i && !linked && score >= best {
					target, best = other, score
				}
			}
			if target >= 0 {
				g.set(i, (i+lap)%n, false)
				g.set(i, target, true)
			}
		}
	}
	return g
}

// scaleFree draws each link from an urn that holds every earlier node once for each of its links.
func (d *draws) scaleFree(attach int) Graph {
	g := newGraph(len(d.keys))
	var urn []int
	for i := attach; i < len(d.keys); i++ {
		left := slices.Sorted(slices.Values(urn))
		for l := range attach {
			target := l
			if i > attach {
				target = left[schema.Draw(d.of(d.keys[i]+"/attach", uint64(l), 0)[0]).Below(uint64(len(left)))]
			}
			g.set(i, target, true)
			urn, left = append(urn, i, target), slices.DeleteFunc(left, func(node int) bool { return node == target })
		}
	}
	return g
}
