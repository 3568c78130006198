package observe

import (
	"sort"

	"meshsim/clock"
	"meshsim/sim"
)

// A store can wait for a link, so the detour of a stored message may use any later contact that is not cut throughout.
// The search errs on the side of finding one: transmissions take no time, and it crosses nodes that have had the message.

// findStoredDetours is findDetours for a message that stores have carried since a time.
func (s *missSearch) findStoredDetours(stoppedAt []sim.NodeID, since clock.Time) {
	cfg := &s.metrics.cfg
	if s.allContacts == nil {
		s.allContacts = newContactPlan(s.graph, cfg.Contacts)
	}
	expiry := clock.Never - 1 // an endless cut lasts until Never
	if cfg.Stores.Lifetime > 0 {
		expiry = min(expiry, since.Add(cfg.Stores.Lifetime))
	}
	s.startDetours(stoppedAt)
	for _, node := range stoppedAt {
		s.arrivals[node] = max(since, 1)
	}
	for next := 0; next < len(s.detoured); next++ { // a node is listed again if it can be reached sooner
		from := s.detoured[next]
		if from != s.message.origin && !s.graph.Relays(from) {
			continue
		}
		for i, link := range s.graph.Out(from) {
			arrival, isReached := s.firstCrossing(from, i, s.arrivals[from], expiry)
			if isReached && (!s.hasDetourTo(link.To) || arrival < s.arrivals[link.To]) {
				s.arrivals[link.To] = arrival
				s.detoured = append(s.detoured, link.To)
			}
		}
	}
}

// firstCrossing returns the earliest time between two others at which the i-th link from a node may carry a message.
func (s *missSearch) firstCrossing(from sim.NodeID, i int, earliest, latest clock.Time) (at clock.Time, ok bool) {
	contacts := []Interval{{Start: 0, End: clock.Never}}
	if s.allContacts != nil && s.allContacts[from][i] != nil {
		contacts = s.allContacts[from][i]
	}
	isCut := s.metrics.cfg.HopLimit.IsCut
	to := s.graph.Out(from)[i].To
	ended := sort.Search(len(contacts), func(k int) bool { return contacts[k].End > earliest })
	for _, contact := range contacts[ended:] {
		start := max(contact.Start, earliest)
		if start > latest {
			break
		}
		if isCut == nil || !isCut(from, to, start, min(contact.End, latest)) {
			return start, true
		}
	}
	return 0, false
}

// holders returns the nodes that have had the message.
func (s *missSearch) holders() (nodes []sim.NodeID) {
	for node, state := range s.state {
		if state != lacking {
			nodes = append(nodes, sim.NodeID(node))
		}
	}
	return nodes
}
