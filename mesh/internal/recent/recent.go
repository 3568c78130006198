// Package recent remembers the latest nonces and ids that a node has seen.
package recent

import (
	"cmp"
	"slices"
)

// Set is a bounded set of nonces and ids. The oldest one is forgotten first.
type Set struct {
	ring  [][16]byte
	known map[[16]byte]struct{} // of the ring; nil: that has only a few values
	first int                   // index of the oldest, once the ring is full
	Limit int                   // 0: defaultLimit
}

const (
	defaultLimit = 4096 // size of a Set without a limit of its own
	few          = 64   // are searched one by one; most peers never send more
)

// Has reports whether the set holds a value.
func (s *Set) Has(t [16]byte) bool {
	if s.known == nil {
		return slices.Contains(s.ring, t)
	}
	_, ok := s.known[t]
	return ok
}

// Add adds a value, unless the set holds it.
func (s *Set) Add(t [16]byte) {
	if s.Has(t) {
		return
	}
	if most := cmp.Or(s.Limit, defaultLimit); len(s.ring) < most {
		s.ring = append(s.ring, t)
	} else {
		delete(s.known, s.ring[s.first])
		s.ring[s.first] = t
		s.first = (s.first + 1) % most
	}
	if s.known != nil {
		s.known[t] = struct{}{}
	} else if len(s.ring) > few {
		s.known = make(map[[16]byte]struct{}, 2*len(s.ring))
		for _, t := range s.ring {
			s.known[t] = struct{}{}
		}
	}
}
