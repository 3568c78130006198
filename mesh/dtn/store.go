package dtn

import (
	"container/heap"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// Limits bounds a store.
type Limits struct {
	Size       int64         // in messages, or in bytes if Bytes is set; negative means unlimited
	Bytes      bool          // Size counts payload bytes
	DropNewest bool          // a full store refuses new messages instead of evicting old ones
	Lifetime   time.Duration // from a message's creation, by the node's clock; 0 means unlimited
}

// item is a stored message.
type item struct {
	// Every contact reads these fields of every item, so they are side by side.
	newer    *item
	pathBits uint64 // a Bloom filter over the origin and the hops
	summary  []byte // its JSON in an offer; nil until it is first offered
	copies   int32  // 0 after it has left the store
	holders  bitSet // indexes of the neighbours that are known to have it
	envelope mesh.Envelope

	requestedIn []*contact // where it waits for its transfer
	gifts       []gift     // under spray_and_wait

	tries       uint64     // transfers so far
	put         trust.Mark // its store_put event
	older       *item
	expiryIndex int
}

func newItem(e *mesh.Envelope, copies int32) *item {
	it := &item{copies: copies, pathBits: pathBit(e.Origin)}
	it.envelope.Become(e)
	for _, node := range e.Hops {
		it.pathBits |= pathBit(node)
	}
	return it
}

// bitSet is a set of small numbers. The first 64 are inline, because a second cache miss for each item
// would be most of the cost of an offer.
type bitSet struct {
	low  uint64
	high *bitSet
}

func (s *bitSet) has(i int) bool {
	for ; i >= 64 && s != nil; i -= 64 {
		s = s.high
	}
	return s != nil && s.low&(1<<i) != 0
}

// word returns the word that holds a number.
func (s *bitSet) word(i int) *uint64 {
	for ; i >= 64; i, s = i-64, s.high {
		if s.high == nil {
			s.high = new(bitSet)
		}
	}
	return &s.low
}

func (s *bitSet) add(i int) { *s.word(i) |= 1 << (i % 64) }

func (s *bitSet) remove(i int) {
	if s.has(i) {
		*s.word(i) &^= 1 << (i % 64)
	}
}

func pathBit(node sim.NodeID) uint64 { return 1 << (uint(node) % 64) }

// visited reports whether a node is on the message's path.
func (it *item) visited(node sim.NodeID) bool {
	return it.pathBits&pathBit(node) != 0 && (node == it.envelope.Origin || slices.Contains(it.envelope.Hops, node))
}

// store holds a node's messages in order of entry.
type store struct {
	Limits
	byID           map[trace.EnvelopeID]*item
	oldest, newest *item
	used           int64
	expiry         expiryHeap // empty without a lifetime
}

// weight returns the part of the store's size that a message takes.
func (s *store) weight(e *mesh.Envelope) int64 {
	if s.Bytes {
		return e.Size
	}
	return 1
}

func (s *store) hasRoom(e *mesh.Envelope) bool { return s.Size < 0 || s.used+s.weight(e) <= s.Size }

// fullFor reports whether a message lacks room that no eviction would make.
func (s *store) fullFor(e *mesh.Envelope) bool {
	return !s.hasRoom(e) && (s.DropNewest || s.weight(e) > s.Size)
}

// timeLeft returns the rest of a message's lifetime. The store must have a lifetime.
func (s *store) timeLeft(now clock.Time, e *mesh.Envelope) time.Duration {
	return s.Lifetime - now.Sub(e.Created)
}

func (s *store) expired(now clock.Time, e *mesh.Envelope) bool {
	return s.Lifetime > 0 && s.timeLeft(now, e) <= 0
}

// refusal returns why the store can't take a message, even after evictions.
func (s *store) refusal(now clock.Time, e *mesh.Envelope) trace.Reason {
	switch {
	case s.byID[e.ID] != nil:
		return trace.Duplicate
	case s.expired(now, e):
		return trace.Expired
	case s.fullFor(e):
		return trace.BufferFull
	}
	return trace.NoReason
}

func (s *store) add(it *item) {
	s.byID[it.envelope.ID] = it
	s.used += s.weight(&it.envelope)
	if it.older = s.newest; it.older != nil {
		it.older.newer = it
	} else {
		s.oldest = it
	}
	s.newest = it
	if s.Lifetime > 0 {
		heap.Push(&s.expiry, it)
	}
}

func (s *store) remove(it *item) {
	delete(s.byID, it.envelope.ID)
	s.used -= s.weight(&it.envelope)
	if it.older != nil {
		it.older.newer = it.newer
	} else {
		s.oldest = it.newer
	}
	if it.newer != nil {
		it.newer.older = it.older
	} else {
		s.newest = it.older
	}
	it.copies, it.older, it.newer = 0, nil, nil
	if s.Lifetime > 0 {
		heap.Remove(&s.expiry, it.expiryIndex)
	}
}

// expiryHeap has the item that expires first on top.
type expiryHeap []*item

func (h expiryHeap) Len() int           { return len(h) }
func (h expiryHeap) Less(i, j int) bool { return h[i].envelope.Created < h[j].envelope.Created }

func (h expiryHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].expiryIndex, h[j].expiryIndex = i, j
}

func (h *expiryHeap) Push(v any) {
	it := v.(*item)
	it.expiryIndex, *h = len(*h), append(*h, it)
}

func (h *expiryHeap) Pop() any {
	last := len(*h) - 1
	it := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]
	return it
}
