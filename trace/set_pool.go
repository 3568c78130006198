package trace

import (
	"math/bits"
	"slices"
)

// SetPool lends numbered sets of small numbers, such as the nodes that have seen an
// envelope. A set is a list while that is short, and then a bit for each number: in a large
// mesh most envelopes visit a few nodes, and some visit all.
type SetPool struct {
	words int // of a set of bits
	sets  []pooledSet
	free  []int32
	room  []uint32 // memory for new sets
}

type pooledSet struct {
	words  []uint32 // members, or their bits
	isBits bool
}

const (
	shortestList = 8
	longestList  = 256 // the longest path
	setsPerChunk = 64
)

// NewSetPool returns a pool of sets of the numbers 0 … n − 1.
func NewSetPool(n int) SetPool { return SetPool{words: (n + 31) / 32} }

// Lend returns the number of an empty set.
func (p *SetPool) Lend() int32 {
	last := len(p.free) - 1
	if last < 0 {
		if len(p.sets) == cap(p.sets) { // append would grow by a quarter, and copy five times as much
			p.sets = slices.Grow(p.sets, len(p.sets))
		}
		p.sets = append(p.sets, pooledSet{})
		return int32(len(p.sets) - 1)
	}
	i := p.free[last]
	p.free = p.free[:last]
	if s := &p.sets[i]; s.isBits {
		clear(s.words)
	} else {
		s.words = s.words[:0]
	}
	return i
}

// Return takes a set back.
func (p *SetPool) Return(set int32) { p.free = append(p.free, set) }

// Each calls f with the members of a set, in any order.
func (p *SetPool) Each(set int32, f func(uint32)) {
	s := &p.sets[set]
	for i, word := range s.words {
		if !s.isBits {
			f(word)
			continue
		}
		for ; word != 0; word &= word - 1 {
			f(uint32(32*i + bits.TrailingZeros32(word)))
		}
	}
}

// Has reports whether a set contains a number.
func (p *SetPool) Has(set int32, n uint32) bool {
	s := &p.sets[set]
	if s.isBits {
		return s.words[n/32]&(1<<(n%32)) != 0
	}
	return slices.Contains(s.words, n)
}

// Add adds a number to a set, and reports whether it is new there.
func (p *SetPool) Add(set int32, n uint32) bool {
	if p.Has(set, n) {
		return false
	}
	s := &p.sets[set]
	if !s.isBits && len(s.words) == cap(s.words) {
		p.grow(s)
	}
	s.add(n)
	return true
}

func (s *pooledSet) add(n uint32) {
	if s.isBits {
		s.words[n/32] |= 1 << (n % 32)
	} else {
		s.words = append(s.words, n)
	}
}

// Remove removes a number from a set, if it is there.
func (p *SetPool) Remove(set int32, n uint32) {
	if s := &p.sets[set]; s.isBits {
		s.words[n/32] &^= 1 << (n % 32)
	} else if i := slices.Index(s.words, n); i >= 0 {
		s.words = slices.Delete(s.words, i, i+1)
	}
}

// grow doubles a full list, or turns it into bits if those take little more.
func (p *SetPool) grow(s *pooledSet) {
	members := s.words
	if size := max(shortestList, 2*len(members)); size <= longestList && 2*size < p.words {
		s.words = p.take(size)[:0]
	} else {
		s.words, s.isBits = p.take(p.words), true
	}
	for _, n := range members {
		s.add(n)
	}
}

func (p *SetPool) take(words int) []uint32 {
	if len(p.room) < words {
		p.room = make([]uint32, setsPerChunk*words)
	}
	taken := p.room[:words:words]
	p.room = p.room[words:]
	return taken
}
