package record

import "math/bits"

// Numbering numbers keys 0, 1, 2, … in order of first appearance, so that data about them can be
// kept in slices. It is a hash table with linear probing. Unlike clearing a map, resetting it takes
// no longer if the table was once large.
type Numbering struct {
	slots []numberedKey // length is a power of two; at most half are in use
	spare []numberedKey // the slots from before the last resize, kept for reuse
	Count int32
}

type numberedKey struct {
	key   uint64
	place int32 // the number + 1, or 0 if the slot is free
}

// Reset removes all keys and makes room for about n.
func (t *Numbering) Reset(n int) {
	t.slots, t.Count = zeroed(t.slots[:0], 1<<bits.Len(uint(2*n))), 0
}

// Number returns the number of a key, and assigns one if the key is new.
func (t *Numbering) Number(key uint64) (n int32, isNew bool) {
	s := t.slot(key)
	if s.place != 0 {
		return s.place - 1, false
	}
	t.Count++
	if *s = (numberedKey{key, t.Count}); 2*int(t.Count) > len(t.slots) {
		t.grow()
	}
	return t.Count - 1, true
}

// Find returns the number of a key, if it has one.
func (t *Numbering) Find(key uint64) (n int32, found bool) {
	place := t.slot(key).place
	return place - 1, place != 0
}

// slot returns the slot that holds key, or the free slot where it belongs.
func (t *Numbering) slot(key uint64) *numberedKey {
	const golden = 0x9e3779b97f4a7c15 // 2⁶⁴ / φ, which spreads keys that are not random
	for i := key * golden >> 32; ; i++ {
		if s := &t.slots[i&uint64(len(t.slots)-1)]; s.key == key || s.place == 0 {
			return s
		}
	}
}

func (t *Numbering) grow() {
	old := t.slots
	t.slots, t.spare = zeroed(t.spare[:0], 2*len(old)), old
	for _, s := range old {
		if s.place != 0 {
			*t.slot(s.key) = s
		}
	}
}
