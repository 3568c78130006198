package mesh

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// MaxSeen is the largest limit of a SeenSet, in ids.
const MaxSeen = 1 << 24

// SeenSet is one node's bounded set of envelope ids: when it is full, each new id
// replaces the oldest. It grows to its limit only as needed, and allocates nothing once
// it is full.
type SeenSet struct {
	store *SeenStore
	node  sim.NodeID
	limit int
	count int
	ahead []uint32   // the rest of the current chunk; the next id goes to its beginning
	ring  [][]uint32 // rows of the store in order of arrival, in chunks
	next  int        // index of the chunk after the current one
}

// The ring grows by chunks, which copies nothing. They double between these numbers of ids,
// 4 bytes each.
const (
	firstChunk   = 1 << 4
	largestChunk = 1 << 10
)

// Seen returns a new set of up to limit ids, 1 … MaxSeen, for a node. It discards the
// node's previous set, which must not be used any more.
func (m *SeenStore) Seen(node sim.NodeID, limit int) *SeenSet {
	s := new(SeenSet)
	m.assign(s, node, limit)
	return s
}

// assign is Seen for a set in the caller's memory.
func (m *SeenStore) assign(s *SeenSet, node sim.NodeID, limit int) {
	if limit < 1 || limit > MaxSeen {
		panic("mesh: limit of a SeenSet out of range")
	}
	if node < 0 || int(node) >= len(m.owners) {
		panic("mesh: a Memory has no room for this node")
	}
	if before := m.owners[node]; before != nil {
		for _, row := range slices.Concat(before.ring...)[:before.count] {
			m.remove(node, row)
		}
	}
	m.owners[node], *s = s, SeenSet{store: m, node: node, limit: limit}
}

// Add adds the id and reports whether it is new. An id that is already there keeps its
// age.
func (s *SeenSet) Add(id trace.EnvelopeID) bool {
	return s.add(&Envelope{ID: id, row: noRow})
}

func (s *SeenSet) add(e *Envelope) bool {
	if s.lookup(e) {
		return false
	}
	s.insert(e)
	return true
}

// addOwn adds the id of an envelope that the node has just created.
func (s *SeenSet) addOwn(e *Envelope) {
	if !s.store.unindexed {
		s.add(e)
		return
	}
	e.row = noRow
	s.insert(e)
}

// lookup reports whether the envelope's id is in the set, and stores its row in the
// envelope.
func (s *SeenSet) lookup(e *Envelope) bool {
	row := s.store.hinted(e)
	if row == nil {
		row = s.store.search(e)
	}
	return row != nil && row.nodeBits&bit(s.node) != 0 && s.store.has(s.node, e.row)
}

// insert adds the id of an envelope for which lookup has just returned false.
func (s *SeenSet) insert(e *Envelope) {
	if e.row == noRow {
		s.store.addRow(e)
	}
	s.store.add(s.node, e.row)
	if len(s.ahead) == 0 {
		s.nextChunk()
	}
	if s.count == s.limit {
		s.store.remove(s.node, s.ahead[0])
	} else {
		s.count++
	}
	s.ahead[0] = e.row
	s.ahead = s.ahead[1:]
}

// nextChunk goes on to a new chunk, or to that of the oldest ids if the set is full.
func (s *SeenSet) nextChunk() {
	if s.count < s.limit {
		s.ring = append(s.ring, make([]uint32, min(max(firstChunk, s.count), largestChunk, s.limit-s.count)))
	}
	s.next %= len(s.ring)
	s.ahead = s.ring[s.next]
	s.next++
}
