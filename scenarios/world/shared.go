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

// share makes an arrival one of those that share a copy of the envelope.
func (w *World) share(arrival *event, e *mesh.Envelope) {
	s := &w.shares
	if s.envelope == nil {
		s.envelope = w.newEnvelope()
		s.envelope.Become(e)
		if last := len(s.free) - 1; last >= 0 {
			s.place, s.free = s.free[last], s.free[:last]
		} else {
			s.place, s.holders = int32(len(s.holders)), append(s.holders, 0)
		}
	}
	s.holders[s.place]++
	arrival.shared, arrival.envelope, arrival.source = true, s.envelope, s.place
}

// unshare gives an arrival an envelope of its own; the last one takes the shared one.
func (w *World) unshare(e *event) {
	s, own := &w.shares, e.envelope
	if s.holders[e.source]--; s.holders[e.source] > 0 {
		own = w.newEnvelope()
	} else {
		s.free = append(s.free, e.source)
	}
	e.copyTo(own)
	e.shared, e.envelope = false, own
}

// copyTo makes an envelope the copy that arrives: that of the sender with one more hop.
func (e *event) copyTo(own *mesh.Envelope) {
	if own != e.envelope {
		own.Become(e.envelope)
	}
	own.Hops, own.Copy = append(own.Hops, e.node), int32(e.tag)
}
