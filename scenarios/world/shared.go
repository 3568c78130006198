package world

import "meshsim/mesh"

// shares lets the copies that a node sends to several neighbours share one envelope while they
// are on their links. Each gets its own when it arrives. A flood has most of its copies in
// flight at once.
type shares struct {
	holders []int32 // by place: arrivals that point to the envelope
	free    []int32

	// Of the send in progress:
	sent     *mesh.Envelope // nil: there is none
	envelope *mesh.Envelope // nil: no link has taken a copy yet
	place    int32
}

// share returns the shared envelope of the send in progress, for one more arrival.
func (w *World) share() *mesh.Envelope {
	s := &w.shares
	if s.envelope == nil {
		s.envelope = w.clone(s.sent)
		if last := len(s.free) - 1; last >= 0 {
			s.place, s.free = s.free[last], s.free[:last]
		} else {
			s.place, s.holders = int32(len(s.holders)), append(s.holders, 0)
		}
	}
	s.holders[s.place]++
	return s.envelope
}

// unshare gives an arrival an envelope of its own; the last one takes the shared one.
func (w *World) unshare(e *event) {
	s, own := &w.shares, e.envelope
	if s.holders[e.source]--; s.holders[e.source] > 0 {
		own = w.clone(own)
	} else {
		s.free = append(s.free, e.source)
	}
	addHop(own, e.node, int32(e.tag))
	e.shared, e.envelope = false, own
}
