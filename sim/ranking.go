package sim

import (
	"cmp"
	"slices"
)

// Ranking is a total order of the nodes, which decides wherever the rules leave a choice
// between them. The zero value is the order of their keys, and so is every ranking derived
// from it.
//
// A ranking of a seed is random. Which of two nodes comes first depends only on the seed, on
// their keys, and on the arguments of the calls of Of and For that led to the ranking.
type Ranking struct {
	draws []uint64 // by node; nil: key order
	salt  uint64
}

// Ranking returns a random ranking of the nodes with these keys, from the stream ties/nodes.
func (s Seed) Ranking(keys []string) Ranking {
	stream, draws := s.Stream("ties/nodes"), make([]uint64, len(keys))
	for id, key := range keys {
		draws[id] = stream.Draw(Key{Source: Hash(key)}, 0)
	}
	return Ranking{draws: draws}
}

// Random reports whether a seed decides the ranking.
func (r Ranking) Random() bool { return r.draws != nil }

// Of returns an independent ranking that belongs to a node.
func (r Ranking) Of(id NodeID) Ranking {
	if r.draws == nil {
		return r
	}
	return r.For(r.draws[id])
}

// For returns an independent ranking for a subject, such as the Hash of a fact's id.
func (r Ranking) For(subject uint64) Ranking {
	r.salt = splitMix(r.salt + subject)
	return r
}

// Among returns the same ranking for some of the nodes, where ids[i] has the new number i.
func (r Ranking) Among(ids []NodeID) Ranking {
	if all := r.draws; all != nil {
		r.draws = make([]uint64, len(ids))
		for i, id := range ids {
			r.draws[i] = all[id]
		}
	}
	return r
}

// rank returns a number that is lower for a node that comes earlier.
func (r Ranking) rank(id NodeID) uint64 {
	if r.draws == nil {
		return uint64(id)
	}
	return splitMix(r.salt ^ r.draws[id])
}

// Less reports whether a comes before b.
func (r Ranking) Less(a, b NodeID) bool { return r.rank(a) < r.rank(b) }

// Compare is the comparison function of the ranking.
func (r Ranking) Compare(a, b NodeID) int { return cmp.Compare(r.rank(a), r.rank(b)) }

// Shuffle sorts nodes by a random ranking. Any other ranking leaves them as they are.
func (r Ranking) Shuffle(ids []NodeID) {
	if r.Random() {
		slices.SortFunc(ids, r.Compare)
	}
}

// splitMix is the output function of SplitMix64 (Steele, Lea, Flood: "Fast splittable
// pseudorandom number generators", 2014). It is a bijection, so different draws never get the
// same rank, and it is cheap enough for the inner loop of a path search.
func splitMix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	return x ^ x>>31
}
