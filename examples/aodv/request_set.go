package main

import "meshsim/sim"

const maxRequests = 1 << 14

type requestID struct {
	origin sim.NodeID
	seq    seqno
}

// A requestSet remembers the latest maxRequests requests, so that a node floods each only once.
type requestSet struct {
	has   map[requestID]bool
	order []requestID // oldest first
}

// add reports whether the request is new.
func (s *requestSet) add(id requestID) bool {
	if s.has[id] {
		return false
	}
	if len(s.order) == maxRequests {
		delete(s.has, s.order[0])
		s.order = s.order[1:]
	}
	s.has[id] = true
	s.order = append(s.order, id)
	return true
}
