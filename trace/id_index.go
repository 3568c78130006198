package trace

import (
	"encoding/binary"
	"math/bits"
)

// IDIndex is the hash index of a table of envelopes. It maps hashes of ids to places in
// the table, by open addressing with linear probing. The table itself decides whether a
// place is the right one.
//
// Ids are random, so each lookup reads memory that no cache holds. Nearly all lookups
// are for new ids, one per message; a Bloom filter (Bloom 1970), small enough for a
// cache, answers these. Additions are collected and written together, because the
// processor can wait for many memory accesses at once. A slot has only the place, since
// less memory counts for more than a look at the table for the few ids that pass the filter.
//
// Nothing is ever removed. Places whose id was forgotten or replaced are skipped, until
// the index is full and its owner rebuilds it from the table. That is cheaper than
// closing gaps, which would touch three places in memory for every forgotten id.
type IDIndex struct {
	slots   []uint32  // a place + 1 each, or 0 if empty; the number is a power of two
	filter  []uint64  // one word for every slotsPerWord slots; all bits of a hash are in the same word
	pending []idPlace // not in slots yet
	used    int       // pending ones included
}

// idPlace is the place of an id with this hash.
type idPlace struct{ hash, place uint32 }

const (
	minSlots     = 64
	slotsPerWord = 16 // five bits per id when three quarters full: a tenth of new ids pass the filter
	maxPending   = 64
)

// NewIDIndex returns an empty index.
func NewIDIndex() IDIndex {
	x := IDIndex{pending: make([]idPlace, 0, maxPending)}
	x.make(minSlots)
	return x
}

func (x *IDIndex) make(slots int) {
	x.slots, x.filter = make([]uint32, slots), make([]uint64, slots/slotsPerWord)
}

// Reset empties the index and makes room for n ids, and as many again before it is
// full. It allocates only to grow.
func (x *IDIndex) Reset(n int) {
	x.used, x.pending = 0, x.pending[:0]
	if 8*n > 3*len(x.slots) {
		x.make(1 << bits.Len(uint(8*n-1)/3)) // the least power of two that is at least 8n/3
		return
	}
	clear(x.slots)
	clear(x.filter)
}

// Full reports whether one more id would fill more than three quarters of the slots.
func (x *IDIndex) Full() bool { return 4*(x.used+1) > 3*len(x.slots) }

// Add adds the place of an id. The index must not be full.
func (x *IDIndex) Add(hash, place uint32) {
	word, bits := x.filterWord(hash)
	*word |= bits
	x.used++
	x.pending = append(x.pending, idPlace{hash, place})
	if len(x.pending) == maxPending {
		x.flush()
	}
}

// flush writes the pending additions to the slots.
func (x *IDIndex) flush() {
	mask := uint32(len(x.slots) - 1)
	for _, p := range x.pending {
		i := p.hash & mask
		for x.slots[i] != 0 {
			i = (i + 1) & mask
		}
		x.slots[i] = p.place + 1
	}
	x.pending = x.pending[:0]
}

// Find returns the place with this hash for which right returns true, if any.
func (x *IDIndex) Find(hash uint32, right func(place uint32) bool) (place uint32, found bool) {
	if word, bits := x.filterWord(hash); *word&bits != bits {
		return 0, false
	}
	for _, p := range x.pending {
		if p.hash == hash && right(p.place) {
			return p.place, true
		}
	}
	mask := uint32(len(x.slots) - 1)
	for i := hash & mask; x.slots[i] != 0; i = (i + 1) & mask {
		if place := x.slots[i] - 1; right(place) {
			return place, true
		}
	}
	return 0, false
}

// filterWord returns the filter word for a hash, and its two bits there.
func (x *IDIndex) filterWord(hash uint32) (word *uint64, bits uint64) {
	return &x.filter[hash&uint32(len(x.filter)-1)], 1<<(hash>>26) | 1<<(hash>>20&63)
}

// Hash mixes all bits of an id, so that consecutive or similar ids are distributed like
// random ones.
func (id *EnvelopeID) Hash() uint64 {
	return fold(binary.LittleEndian.Uint64(id[:8])^salt0, binary.LittleEndian.Uint64(id[8:])^salt1)
}

// HashCopy mixes the hashes of an envelope's id and path with the number of a copy.
func HashCopy(id, path uint64, copy int32) uint64 {
	return fold(id^(path+salt3*uint64(uint32(copy))), salt2)
}

// fold multiplies two words and folds the product, the mixing step of wyhash.
func fold(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a, b)
	return hi ^ lo
}

// Arbitrary odd constants with half of their bits set, as in wyhash.
const (
	salt0 = 0xa0761d6478bd642f
	salt1 = 0xe7037ed1a0b428db
	salt2 = 0x8ebc6af09c88c6e3
	salt3 = 0x589965cc75374cc3
)
