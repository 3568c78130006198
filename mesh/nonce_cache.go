package mesh

import (
	"cmp"
	"slices"
)

// nonceCache is a bounded set of nonces and ids. The oldest one is forgotten first.
type nonceCache struct {
	ring  []token
	known map[token]struct{} // of the ring; nil: that has at most fewNonces
	first int                // index of the oldest, once the ring is full
	limit int                // 0: defaultNonces
}

const (
	defaultNonces = 4096 // size of a nonceCache without a limit of its own
	fewNonces     = 64   // are searched one by one; most peers never send more
)

func (m *nonceCache) has(t token) bool {
	if m.known == nil {
		return slices.Contains(m.ring, t)
	}
	_, ok := m.known[t]
	return ok
}

func (m *nonceCache) add(t token) {
	if m.has(t) {
		return
	}
	if most := cmp.Or(m.limit, defaultNonces); len(m.ring) < most {
		m.ring = append(m.ring, t)
	} else {
		delete(m.known, m.ring[m.first])
		m.ring[m.first] = t
		m.first = (m.first + 1) % most
	}
	if m.known != nil {
		m.known[t] = struct{}{}
	} else if len(m.ring) > fewNonces {
		m.known = make(map[token]struct{}, 2*len(m.ring))
		for _, t := range m.ring {
			m.known[t] = struct{}{}
		}
	}
}
