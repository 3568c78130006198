package netmodel

import (
	"fmt"
	"slices"

	"meshsim/sim"
)

// maxRewireSteps bounds the work of rewiring, in which each rewired link examines all
// nodes.
const maxRewireSteps = 1 << 32

// SmallWorld returns the graph of Watts and Strogatz (Nature 393, 1998). In a ring, each
// of n positions is linked to its k nearest, k even and below n. Then, lap by lap, the
// far end of each link moves with probability rewire, but never to the node itself or to
// one of its neighbours.
//
// Whether the link from a node to the j-th after it is rewired is the draw of
// topology/KEY/rewire for the message (j, attempt). Its new end is chosen by rendezvous
// hashing: the score of each candidate is the draw of topology/KEY/target for the message
// (hash of the candidate's key, attempt) and copy number j, and the highest score wins.
// So a further node at the end changes few links: the k(k + 2)/8 that close the ring, the
// rewired ones that it wins, which are one in n, and those whose set of candidates
// changed through either.
func (c Chance) SmallWorld(k int, rewire sim.Ratio, attempt uint64) ([]Pair, error) {
	n := len(c.Keys)
	if k < 2 || k%2 != 0 || k >= n {
		return nil, fmt.Errorf("small_world of %d nodes with %d neighbours each: must be even, at least 2 and less than the number of nodes", n, k)
	}
	if int64(n)*int64(k)/2 > MaxDrawn {
		return nil, tooManyLinks("small_world", n)
	}
	if SmallWorldSteps(n, k, rewire) > maxRewireSteps {
		return nil, fmt.Errorf("small_world of %d nodes: rewiring would look at more than %d candidates", n, int64(maxRewireSteps))
	}
	w := rewiring{Chance: c, attempt: attempt, hashes: c.hashes(), neighbours: make([][]int, n), seen: make([]int, n)}
	for i := range n {
		for j := 1; j <= k/2; j++ {
			w.link(i, (i+j)%n)
		}
	}
	for j := 1; j <= k/2; j++ {
		for i := range n {
			if rewire.Hit(c.node(i, "rewire").Draw(sim.Key{Source: uint64(j), N: attempt}, 0)) {
				w.rewire(i, j)
			}
		}
	}
	return w.pairs(), nil
}

// SmallWorldSteps returns the approximate number of steps that SmallWorld takes.
func SmallWorldSteps(n, k int, rewire sim.Ratio) int64 {
	links := int64(n) * int64(k) / 2
	rewired := int64(sim.ScaleHalfUp(uint64(links), uint64(rewire), uint64(sim.One)))
	return links + rewired*int64(n)
}

// rewiring is the state of a small world while it is built.
type rewiring struct {
	Chance
	attempt    uint64
	hashes     []uint64
	neighbours [][]int // neighbours of each position
	seen       []int   // by position: the last mark that it got
	mark       int
}

func (w *rewiring) link(a, b int) {
	w.neighbours[a], w.neighbours[b] = append(w.neighbours[a], b), append(w.neighbours[b], a)
}

func (w *rewiring) cut(a, b int) {
	for _, ends := range [2][2]int{{a, b}, {b, a}} {
		at := slices.Index(w.neighbours[ends[0]], ends[1])
		w.neighbours[ends[0]] = slices.Delete(w.neighbours[ends[0]], at, at+1)
	}
}

// rewire moves the far end of the link from i to the j-th position after it, if there is
// a position to which i is not linked.
func (w *rewiring) rewire(i, j int) {
	w.mark++
	w.seen[i] = w.mark
	for _, neighbour := range w.neighbours[i] {
		w.seen[neighbour] = w.mark
	}
	stream, best, high := w.node(i, "target"), -1, uint64(0)
	for candidate, mark := range w.seen {
		if mark == w.mark {
			continue
		}
		score := stream.Draw(sim.Key{Source: w.hashes[candidate], N: w.attempt}, uint32(j))
		if best < 0 || score > high {
			best, high = candidate, score
		}
	}
	if best >= 0 {
		w.cut(i, (i+j)%len(w.neighbours))
		w.link(i, best)
	}
}

func (w *rewiring) pairs() []Pair {
	var pairs []Pair
	for a, next := range w.neighbours {
		slices.Sort(next)
		for _, b := range next {
			if a < b {
				pairs = append(pairs, Pair{a, b})
			}
		}
	}
	return pairs
}
