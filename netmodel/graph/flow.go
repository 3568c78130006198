package graph

import (
	"cmp"
	"slices"
)

// Cut is a minimum set of directed links whose loss leaves no path from a source to a
// destination. If there are several, it is the one nearest to the source.
type Cut struct {
	Links     [][2]int // from, to; ascending
	Capacity  int64    // MinCut: number of links; Bottleneck: their bandwidth in bit/s
	Unlimited bool     // Bottleneck: a path of unlimited bandwidth exists, and Links is empty
}

// unbounded is larger than any finite flow, and small enough to be added to.
const unbounded = 1 << 61

// MinCut returns the fewest links whose loss leaves no path. By Menger's theorem, that is
// also the number of paths that share no link.
func (g *Graph) MinCut(source, destination int) Cut {
	return g.cut(source, destination, func(Link) int64 { return 1 })
}

// Bottleneck returns the links with the least total bandwidth whose loss leaves no path.
// That bandwidth is what all paths together can carry (L. R. Ford, D. R. Fulkerson,
// "Maximal Flow through a Network", 1956).
func (g *Graph) Bottleneck(source, destination int) Cut {
	most := unbounded / int64(len(g.out(source))+1) // keeps the sum at the source below unbounded
	c := g.cut(source, destination, func(l Link) int64 {
		if l.Bandwidth == 0 {
			return unbounded
		}
		return min(l.Bandwidth, most)
	})
	if c.Capacity >= unbounded {
		return Cut{Unlimited: true}
	}
	return c
}

func (g *Graph) cut(source, destination int, capacity func(Link) int64) Cut {
	f := flow{arcsFrom: make([][]int32, len(g.names)), level: make([]int32, len(g.names)), nextArc: make([]int, len(g.names))}
	links := slices.DeleteFunc(slices.Clone(g.usable), func(l Link) bool {
		return l.From != source && !g.relays(l.From) || l.To != destination && !g.relays(l.To)
	})
	for _, l := range links {
		f.addArc(l.From, l.To, capacity(l))
	}
	c := Cut{Capacity: f.run(source, destination)}
	if c.Capacity >= unbounded {
		return c
	}
	for _, l := range links { // findLevels reached the source's side of the cut
		if f.level[l.From] >= 0 && f.level[l.To] < 0 {
			c.Links = append(c.Links, [2]int{l.From, l.To})
		}
	}
	return c
}

// flow computes a maximum flow (E. A. Dinic, "Algorithm for solution of a problem of
// maximum flow in networks with power estimation", 1970). gonum's version returns the
// value as a float, and no cut.
type flow struct {
	arcsFrom [][]int32 // arcs out of a node; arc i^1 is the reverse of arc i
	to       []int32
	residual []int64 // residual capacity of each arc
	level    []int32 // by node: distance from the source over residual arcs, or −1
	nextArc  []int   // by node: the first arc that may still reach the destination
}

func (f *flow) addArc(from, to int, capacity int64) {
	f.arcsFrom[from] = append(f.arcsFrom[from], int32(len(f.to)))
	f.arcsFrom[to] = append(f.arcsFrom[to], int32(len(f.to)+1))
	f.to = append(f.to, int32(to), int32(from))
	f.residual = append(f.residual, capacity, 0)
}

// run returns the value of the maximum flow, at most unbounded.
func (f *flow) run(source, destination int) (value int64) {
	for f.findLevels(source); f.level[destination] >= 0 && value < unbounded; f.findLevels(source) {
		clear(f.nextArc)
		for value < unbounded {
			pushed := f.augment(source, destination)
			if pushed == 0 {
				break
			}
			value += pushed
		}
	}
	return value
}

// findLevels computes the levels, breadth first.
func (f *flow) findLevels(source int) {
	for i := range f.level {
		f.level[i] = -1
	}
	f.level[source] = 0
	queue := []int32{int32(source)}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		for _, a := range f.arcsFrom[at] {
			if to := f.to[a]; f.residual[a] > 0 && f.level[to] < 0 {
				f.level[to] = f.level[at] + 1
				queue = append(queue, to)
			}
		}
	}
}

// augment pushes flow along one path on which each arc leads one level up, and returns
// how much; 0 if there is none. It never looks again at arcs that lead nowhere.
func (f *flow) augment(source, destination int) int64 {
	var path []int32
	at := source
	for at != destination {
		k := f.nextArc[at]
		if k == len(f.arcsFrom[at]) {
			if len(path) == 0 {
				return 0
			}
			at = int(f.to[path[len(path)-1]^1])
			path = path[:len(path)-1]
			f.nextArc[at]++
			continue
		}
		a := f.arcsFrom[at][k]
		if to := f.to[a]; f.residual[a] > 0 && f.level[to] == f.level[at]+1 {
			path = append(path, a)
			at = int(to)
		} else {
			f.nextArc[at]++
		}
	}
	least := f.residual[slices.MinFunc(path, func(a, b int32) int { return cmp.Compare(f.residual[a], f.residual[b]) })]
	for _, a := range path {
		f.residual[a] -= least
		f.residual[a^1] += least
	}
	return least
}
