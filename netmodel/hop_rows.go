package netmodel

import (
	"math/bits"

	"meshsim/sim"
)

// hopRows are the next hops to the 64 destinations of a block, one row for each. A row has a few
// bits for each node: which of its links to take, from 1, or 0 for none. So all hops of a message
// are found in a few lines of the processor's cache.
type hopRows struct {
	shift uint // a node has 2^shift bits
	words int  // of a row
	rows  []uint64
}

// rowsFor returns the dimensions of the rows for a network.
func rowsFor(t *linkTable) hopRows {
	nodes, width := len(t.first)-1, max(1, bits.Len32(uint32(t.maxDegree())))
	shift := uint(bits.Len(uint(width - 1)))
	return hopRows{shift: shift, words: (nodes<<shift + 63) / 64}
}

// row returns the row of a destination of the block.
func (h *hopRows) row(destination sim.NodeID) []uint64 {
	return h.rows[int(destination&63)*h.words:][:h.words]
}

// hop returns the next hop to a destination of the block, or NoNode.
func (h *hopRows) hop(t *linkTable, from, to sim.NodeID) sim.NodeID {
	bit := uint(from) << h.shift
	link := int32(h.row(to)[bit/64]>>(bit%64)) & (1<<(1<<h.shift) - 1)
	if link == 0 {
		return sim.NoNode
	}
	return t.to[t.first[from]+link-1]
}

// pack fills the rows. via has for each link the destinations for which it is the next hop.
func (h *hopRows) pack(t *linkTable, via []uint64) {
	if h.rows == nil {
		*h = rowsFor(t)
		h.rows = make([]uint64, 64*h.words)
	}
	nodes, perWord := len(t.first)-1, 64>>h.shift
	for w := range h.words {
		var square [64]uint64 // by bit of the word: the destinations whose rows have it set
		for v := w * perWord; v < min((w+1)*perWord, nodes); v++ {
			own := square[v<<h.shift%64:]
			for i, destinations := range via[t.first[v]:t.first[v+1]] {
				for link := uint(i + 1); link != 0; link &= link - 1 {
					own[bits.TrailingZeros(link)] |= destinations
				}
			}
		}
		transpose(&square)
		for d, word := range &square {
			h.rows[d*h.words+w] = word
		}
	}
}

// transpose mirrors a square of bits: bit j of word i becomes bit i of word j. It swaps two
// quarters of the square, then two of each quarter, and so on (Warren, "Hacker's Delight", 7–3).
func transpose(square *[64]uint64) {
	swapQuarters(square, 32, 0x00000000FFFFFFFF)
	swapQuarters(square, 16, 0x0000FFFF0000FFFF)
	swapQuarters(square, 8, 0x00FF00FF00FF00FF)
	swapQuarters(square, 4, 0x0F0F0F0F0F0F0F0F)
	swapQuarters(square, 2, 0x3333333333333333)
	swapQuarters(square, 1, 0x5555555555555555)
}

// swapQuarters swaps two quarters, whose sides have the given length, of each of the squares of
// twice that length. low has the bits of their left halves.
func swapQuarters(square *[64]uint64, side uint, low uint64) {
	for i := uint(0); i < 64; i = (i + side + 1) &^ side {
		a, b := &square[i], &square[i|side]
		differ := (*a>>side ^ *b) & low
		*a ^= differ << side
		*b ^= differ
	}
}
