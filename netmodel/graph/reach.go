package graph

import (
	"math/big"
	"math/bits"
	"slices"
)

// outage is a failed node, or the two ends of a failed link. Unused fields are none.
type outage struct{ node, a, b int32 }

var noOutage = outage{none, none, none}

// cuts reports whether the outage removes the link between two nodes.
func (o outage) cuts(v, w int32) bool {
	return v == o.node || w == o.node || v == o.a && w == o.b || v == o.b && w == o.a
}

// vertices is the directed graph of the vertices of a Graph. An arc from a mute node to its sink
// makes it reach itself, like any other node.
type vertices struct {
	out, in     [][]int32
	sink, owner []int // as in Graph
}

func (g *Graph) vertices() *vertices {
	x := &vertices{make([][]int32, len(g.owner)), make([][]int32, len(g.owner)), g.sink, g.owner}
	for _, l := range g.usable {
		x.link(l.From, l.To)
	}
	for _, mute := range g.owner[len(g.names):] {
		x.link(mute, mute)
	}
	return x
}

// link adds a directed link between two nodes.
func (x *vertices) link(from, to int) {
	to = x.sink[to]
	x.out[from], x.in[to] = append(x.out[from], int32(to)), append(x.in[to], int32(from))
}

// ends returns the nodes of two vertices.
func (x *vertices) ends(v, w int32) (int32, int32) { return int32(x.owner[v]), int32(x.owner[w]) }

// reach says which nodes have a route to which during an outage, in terms of strongly
// connected components. A failed node is a component without links that counts as empty.
type reach struct {
	component []int32 // by vertex; numbered in topological order
	sources   []int32 // by component: the nodes whose routes start in it
	sinks     []int32 // by component: the nodes whose routes end in it
	from, to  closure // the components that each one is reached from, and those that it reaches

	// skeleton is a subset of the links with the same reachability: two spanning trees in each
	// component, and the links between components.
	skeleton [][2]int32
}

// newReach finds the components with Kosaraju's algorithm. gonum's TarjanSCC uses maps, which is
// too slow for one call per failure.
func newReach(x *vertices, o outage) *reach {
	out, in := x.out, x.in
	r := &reach{component: make([]int32, len(out))}
	seen := make([]bool, len(out))
	var finished []int32
	var search func(links [][]int32, v int32)
	search = func(links [][]int32, v int32) {
		seen[v] = true
		for _, w := range links[v] {
			if !seen[w] && !o.cuts(x.ends(v, w)) {
				r.skeleton = append(r.skeleton, [2]int32{v, w})
				search(links, w)
			}
		}
		finished = append(finished, v)
	}
	for v := range int32(len(out)) {
		if !seen[v] {
			search(out, v)
		}
	}
	clear(seen)
	for _, root := range slices.Backward(slices.Clone(finished)) {
		if seen[root] {
			continue
		}
		finished = finished[:0]
		search(in, root)
		for _, v := range finished {
			r.component[v] = int32(len(r.sources))
		}
		r.sources, r.sinks = append(r.sources, 0), append(r.sinks, 0)
	}
	for node, sink := range x.sink {
		if node != int(o.node) {
			r.sources[r.component[node]]++
			r.sinks[r.component[sink]]++
		}
	}
	r.connect(x, o)
	return r
}

// connect follows the links between components.
func (r *reach) connect(x *vertices, o outage) {
	k := len(r.sources)
	next, previous := make([][]int32, k), make([][]int32, k)
	for v, c := range r.component {
		v := int32(v)
		for _, w := range x.out[v] {
			if d := r.component[w]; d != c && !o.cuts(x.ends(v, w)) {
				next[c], previous[d] = append(next[c], d), append(previous[d], c)
				r.skeleton = append(r.skeleton, [2]int32{v, w})
			}
		}
	}
	r.from, r.to = make(closure, 0, k), make(closure, 0, k)
	before, after := make([]big.Int, k), make([]big.Int, k)
	for c := range int32(k) {
		r.from = append(r.from, unite(before, c, previous[c]))
		last := int32(k-1) - c
		r.to = append(r.to, unite(after, last, next[last]))
	}
}

// closure has a set of components for each component. A set is stored as its difference from
// an earlier one, so that sums over all sets of a long chain take linear time.
type closure []closureSet

type closureSet struct {
	owner int32
	base  int32   // the owner of a subset, or none
	extra []int32 // the members that the subset lacks
}

// unite sets sets[c] to c and the sets of its neighbours.
func unite(sets []big.Int, c int32, neighbours []int32) closureSet {
	s := closureSet{owner: c, base: none}
	sets[c].SetBit(&sets[c], int(c), 1)
	most := 0
	for _, d := range neighbours {
		if sets[c].Bit(int(d)) == 1 {
			continue
		}
		sets[c].Or(&sets[c], &sets[d])
		members := 0
		for _, word := range sets[d].Bits() {
			members += bits.OnesCount(uint(word))
		}
		if members > most {
			s.base, most = d, members
		}
	}
	extra := &sets[c]
	if s.base != none {
		extra = new(big.Int).AndNot(extra, &sets[s.base])
	}
	for i, word := range extra.Bits() {
		for ; word != 0; word &= word - 1 {
			s.extra = append(s.extra, int32(i*bits.UintSize+bits.TrailingZeros(uint(word))))
		}
	}
	return s
}

// sum sets row c of sums to the sum of those rows of terms that are in the set of c.
func (sets closure) sum(sums, terms matrix) {
	for _, s := range sets {
		row := sums.row(s.owner)
		if s.base == none {
			clear(row)
		} else {
			copy(row, sums.row(s.base))
		}
		for _, c := range s.extra {
			for i, term := range terms.row(c)[:len(row)] {
				row[i] += term
			}
		}
	}
}

// rows returns the number of rows that sum adds.
func (sets closure) rows() (n int64) {
	for _, s := range sets {
		n += int64(len(s.extra))
	}
	return n
}

// reached returns the number of nodes that each component reaches, including its own.
func (r *reach) reached() []int32 {
	counts := matrix{make([]int32, len(r.sinks)), 1}
	r.to.sum(counts, matrix{r.sinks, 1})
	return counts.cells
}

// pairs returns the number of ordered pairs of different nodes that have a route.
func (r *reach) pairs() (n int64) {
	for c, reached := range r.reached() {
		n += int64(r.sources[c]) * int64(reached-1)
	}
	return n
}

// newPairs returns, for components a and b, the number of pairs that have no route but get one
// from a one-way link from a to b. The result is stored in scratch.
func (r *reach) newPairs(scratch *[2][]int32) matrix {
	k := len(r.sources)
	x, y := matrix{scratch[0][:k*k], k}, matrix{scratch[1][:k*k], k}
	clear(x.cells)
	for _, s := range r.from { // x[t][b]: the sinks of t if b reaches t
		row, size := x.row(s.owner), r.sinks[s.owner]
		if s.base != none {
			for b, reaches := range x.row(s.base) {
				row[b] = min(reaches, 1) * size
			}
		}
		for _, b := range s.extra {
			row[b] = size
		}
	}
	r.to.sum(y, x) // y[s][b]: the nodes that both s and b reach
	reached := r.reached()
	for s, size := range r.sources { // y[s][b]: the new pairs from s, if s gets a route to b
		row := y.row(int32(s))
		for b, both := range row {
			row[b] = size * (reached[b] - both)
		}
	}
	r.from.sum(x, y)
	return x
}

type matrix struct {
	cells   []int32
	columns int
}

func (m matrix) row(i int32) []int32 { return m.cells[int(i)*m.columns:][:m.columns] }
