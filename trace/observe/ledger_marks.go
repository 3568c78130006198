package observe

import (
	"meshsim/sim"
	"meshsim/trace"
	"slices"
)

// mark is something to remember about an envelope at a node.
type mark int32

func processedAt(node sim.NodeID) mark { return mark(2 * node) }
func deliveredAt(node sim.NodeID) mark { return mark(2*node + 1) }

func (m mark) node() sim.NodeID { return sim.NodeID(m / 2) }

// noMark replaces a removed mark in the list.
const noMark mark = -1

// markSet is a set of marks: a short list, and a set of the pool for those that don't fit in
// it.
type markSet struct {
	seen uint32 // a small Bloom filter over the list
	few  [8]mark
	more int32 // number of the set in the pool, + 1; 0: none
	n    uint8
}

// addFast adds a mark if that needs no search: the filter shows that it is new, and the
// list has room.
func (s *markSet) addFast(m mark) bool {
	bit := uint32(1) << (uint32(m) * 0x9e3779b1 >> 27)
	if s.seen&bit != 0 || int(s.n) == len(s.few) {
		return false
	}
	s.seen |= bit
	s.few[s.n] = m
	s.n++
	return true
}

// add adds a mark and reports whether it was new.
func (s *markSet) add(m mark, pool *trace.SetPool) bool {
	if s.addFast(m) {
		return true
	}
	if s.listed(m) {
		return false
	}
	if int(s.n) < len(s.few) {
		s.few[s.n] = m
		s.n++
		return true
	}
	if s.more == 0 {
		s.more = pool.Lend() + 1
	}
	return pool.Add(s.more-1, uint32(m))
}

// remove removes a mark, if present.
func (s *markSet) remove(m mark, pool *trace.SetPool) {
	if s.more != 0 {
		pool.Remove(s.more-1, uint32(m))
	}
	for i, has := range s.few[:s.n] {
		if has == m {
			s.few[i] = noMark
		}
	}
}

// each calls f with the marks, in any order.
func (s *markSet) each(pool *trace.SetPool, f func(mark)) {
	for _, m := range s.few[:s.n] {
		if m != noMark {
			f(m)
		}
	}
	if s.more != 0 {
		pool.Each(s.more-1, func(m uint32) { f(mark(m)) })
	}
}

func (s *markSet) listed(m mark) bool {
	return slices.Contains(s.few[:s.n], m)
}

// clear empties the set and returns what it borrowed to the pool.
func (s *markSet) clear(pool *trace.SetPool) {
	if s.more != 0 {
		pool.Return(s.more - 1)
	}
	*s = markSet{}
}
