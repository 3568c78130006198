package oracle

import "math/bits"

// numbering numbers keys 0, 1, 2, … in order of first appearance, so that data about them can be
// kept in slices. It is a hash table with linear probing. Unlike clearing a map, resetting it takes
// no longer if the table was once large.
type numbering struct {
	slots []numberedKey // length is a power of two; at most half are in use
	spare []numberedKey // the slots from before the last resize, kept for reuse
	count int32
}

type numberedKey struct {
	key   uint64
	place int32 // the number + 1, or 0 if the slot is free
}

// reset removes all keys and makes room for about n.
func (t *numbering) reset(n int) {
	t.slots, t.count = zeroed(t.slots[:0], 1<<bits.Len(uint(2*n))), 0
}

// number returns the number of a key, and assigns one if the key is new.
func (t *numbering) number(key uint64) (n int32, isNew bool) {
	s := t.slot(key)
	if s.place != 0 {
		return s.place - 1, false
	}
	t.count++
	if *s = (numberedKey{key, t.count}); 2*int(t.count) > len(t.slots) {
		t.grow()
	}
	return t.count - 1, true
}

// find returns the number of a key, if it has one.
func (t *numbering) find(key uint64) (n int32, found bool) {
	place := t.slot(key).place
	return place - 1, place != 0
}

// slot returns the slot that holds key, or the free slot where it belongs.
func (t *numbering) slot(key uint64) *numberedKey {
	const golden = 0x9e3779b97f4a7c15 // 2⁶⁴ / φ, which spreads keys that are not random
	for i := key * golden >> 32; ; i++ {
		if s := &t.slots[i&uint64(len(t.slots)-1)]; s.key == key || s.place == 0 {
			return s
		}
	}
}

func (t *numbering) grow() {
	old := t.slots
	t.slots, t.spare = zeroed(t.spare[:0], 2*len(old)), old
	for _, s := range old {
		if s.place != 0 {
			*t.slot(s.key) = s
		}
	}
}
