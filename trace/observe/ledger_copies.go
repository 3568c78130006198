package observe

// copySet is a multiset of copies by hash. Links take a node's copies at once, and over equal
// latencies they arrive in the order in which they were sent. So copies wait in a queue, and
// enter the hash table, where each costs a cache miss, only when they are overtaken.
type copySet struct {
	several copySlot // the latest copies that were added together
	queue   []uint64 // single ones, from head on
	head    int
	table   copyTable
}

const minCopySlots = 64

func newCopySet() copySet { return copySet{table: copyTable{slots: make([]copySlot, minCopySlots)}} }

func (s *copySet) add(hash uint64, n int32) {
	if n != 1 {
		if s.several.n > 0 {
			s.table.add(s.several.hash, s.several.n)
		}
		s.several = copySlot{hash, n}
		return
	}
	if len(s.queue) == cap(s.queue) {
		waiting, room := s.queue[s.head:], s.queue[:0]
		if 2*len(waiting) > cap(room) {
			room = make([]uint64, 0, 2*len(waiting))
		}
		s.queue, s.head = append(room, waiting...), 0
	}
	s.queue = append(s.queue, hash)
}

// remove removes one copy and reports whether there was one.
func (s *copySet) remove(hash uint64) bool {
	switch last := len(s.queue) - 1; {
	case s.several.hash == hash && s.several.n > 0:
		s.several.n--
	case s.head <= last && s.queue[last] == hash:
		s.queue = s.queue[:last]
	case s.table.remove(hash):
	case s.skipTo(hash):
		s.head++
	default:
		return false
	}
	return true
}

// has reports whether the set contains a copy with this hash.
func (s *copySet) has(hash uint64) bool {
	return s.several.hash == hash && s.several.n > 0 || s.table.has(hash) || s.skipTo(hash)
}

// skipTo moves copies from the queue to the table until the first one has this hash, and
// reports whether there is such a one.
func (s *copySet) skipTo(hash uint64) bool {
	for ; s.head < len(s.queue) && s.queue[s.head] != hash; s.head++ {
		s.table.add(s.queue[s.head], 1)
	}
	return s.head < len(s.queue)
}

// copyTable is a multiset of copies by hash, in an open-addressing table with linear
// probing. It allocates only to grow.
type copyTable struct {
	slots []copySlot
	used  int
}

// cachedSlots is the size up to which a table never shrinks.
const cachedSlots = 1 << 11

// copySlot is empty if n is 0.
type copySlot struct {
	hash uint64
	n    int32
}

func (s *copyTable) add(hash uint64, n int32) {
	mask := uint64(len(s.slots) - 1)
	i := hash & mask
	for s.slots[i].n != 0 {
		if s.slots[i].hash == hash {
			s.slots[i].n += n
			return
		}
		i = (i + 1) & mask
	}
	s.slots[i] = copySlot{hash, n}
	s.used++
	if 2*s.used > len(s.slots) {
		s.resize(2 * len(s.slots))
	}
}

// remove removes one copy and reports whether there was one.
func (s *copyTable) remove(hash uint64) bool {
	mask := uint64(len(s.slots) - 1)
	i := hash & mask
	for s.slots[i].hash != hash || s.slots[i].n == 0 {
		if s.slots[i].n == 0 {
			return false
		}
		i = (i + 1) & mask
	}
	if s.slots[i].n--; s.slots[i].n > 0 {
		return true
	}
	s.used--
	// Close the gap: move up every entry that is not already at or after its home slot.
	for j := (i + 1) & mask; s.slots[j].n != 0; j = (j + 1) & mask {
		if home := s.slots[j].hash & mask; (j-home)&mask >= (j-i)&mask {
			s.slots[i], i = s.slots[j], j
		}
	}
	s.slots[i].n = 0
	if len(s.slots) > cachedSlots && 32*s.used < len(s.slots) { // after a burst, the few left would be spread over much memory
		s.resize(len(s.slots) / 4)
	}
	return true
}

// has reports whether the set contains a copy with this hash.
func (s *copyTable) has(hash uint64) bool {
	mask := uint64(len(s.slots) - 1)
	for i := hash & mask; s.slots[i].n != 0; i = (i + 1) & mask {
		if s.slots[i].hash == hash {
			return true
		}
	}
	return false
}

func (s *copyTable) resize(slots int) {
	old := s.slots
	s.slots, s.used = make([]copySlot, slots), 0
	for _, c := range old {
		if c.n != 0 {
			s.add(c.hash, c.n)
		}
	}
}
