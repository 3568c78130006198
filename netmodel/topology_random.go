package netmodel

import (
	"fmt"

	"meshsim/sim"
)

// Chance is the randomness of a topology: the streams topology/KEY/WHAT of a node, and
// topology/KEYA-KEYB of a pair. Streams are named by keys, so renaming a node for display
// changes no graph. Where the order of nodes matters, it is that of positions.
type Chance struct {
	Seed sim.Seed
	Keys []string // by position; all different
}

// MaxDrawn is the largest number of links of a random topology: with a million nodes they
// fill 8 GB. A wrong parameter, such as a radius, easily asks for more.
const MaxDrawn = 1 << 21

func tooManyLinks(kind string, n int) error {
	return fmt.Errorf("%s of %d nodes: it has more than %d links", kind, n, MaxDrawn)
}

// node returns a stream of the node at a position.
func (c Chance) node(position int, what string) sim.Stream {
	return c.Seed.Stream("topology/" + c.Keys[position] + "/" + what)
}

// hashes returns the hashes of the keys, by position.
func (c Chance) hashes() []uint64 {
	hashes := make([]uint64, len(c.Keys))
	for i, key := range c.Keys {
		hashes[i] = sim.Hash(key)
	}
	return hashes
}

// Random links each pair of positions with probability p, independently: the graph G(n,
// p) of Gilbert (1959).
//
// Whether a pair is linked is the draw of topology/KEYA-KEYB, KEYA before KEYB in byte
// order, for the message (hash of KEYB, attempt). The hash is needed because keys may
// contain hyphens, so two pairs can have the same path. The draw depends on nothing else,
// so adding or removing nodes keeps the links between the others.
func (c Chance) Random(p sim.Ratio, attempt uint64) ([]Pair, error) {
	var pairs []Pair
	hashes := c.hashes()
	path := []byte("topology/")
	for a := range c.Keys {
		for b := a + 1; b < len(c.Keys); b++ {
			low, high := a, b
			if c.Keys[b] < c.Keys[a] {
				low, high = b, a
			}
			path = append(path[:len("topology/")], c.Keys[low]...)
			path = append(append(path, '-'), c.Keys[high]...)
			if p.Hit(c.Seed.Stream(string(path)).Draw(sim.Key{Source: hashes[high], N: attempt}, 0)) {
				pairs = append(pairs, Pair{a, b})
			}
		}
		if len(pairs) > MaxDrawn {
			return nil, tooManyLinks("random", len(c.Keys))
		}
	}
	return pairs, nil
}

// Attempts returns how often a topology is drawn in search of a connected one: 1000
// times, or fewer if all attempts together would take more than 2²⁵ steps, but at least
// four times.
func Attempts(steps int64) int {
	const most, least, budget = 1000, 4, 1 << 25
	return int(max(least, min(most, budget/max(1, steps))))
}

// Redraw calls draw for attempt 0, 1, … until it returns a graph that connects all n
// positions, and reports whether one did. Each attempt draws everything anew.
func Redraw(n, attempts int, draw func(attempt uint64) ([]Pair, error)) (pairs []Pair, found bool, err error) {
	for attempt := range uint64(attempts) {
		pairs, err = draw(attempt)
		if err != nil || Connected(n, pairs) {
			return pairs, err == nil, err
		}
	}
	return nil, false, nil
}

// Connected reports whether links connect all of n positions, by disjoint sets.
func Connected(n int, pairs []Pair) bool {
	above := make([]int, n)
	for i := range above {
		above[i] = i
	}
	root := func(i int) int {
		for above[i] != i {
			above[i] = above[above[i]]
			i = above[i]
		}
		return i
	}
	parts := n
	for _, p := range pairs {
		if a, b := root(p.A), root(p.B); a != b {
			above[max(a, b)] = min(a, b)
			parts--
		}
	}
	return parts <= 1
}
