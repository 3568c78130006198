package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// shares holds the copies that nodes send to several neighbours, while they are on their links. A
// flood has most of its copies in flight at once, and they differ only in their paths. So they
// share one envelope, and those of one send also share the path. Each gets an envelope of its own
// when it arrives.
type shares struct {
	bodies slots[body]
	fans   slots[fan]

	// The copy that is arriving at a built-in node, which sends it on unchanged or not at all.
	arrived     *mesh.Envelope // nil: there is none, or its body is gone
	arrivedBody int32

	// The send in progress.
	sent     *mesh.Envelope // nil: there is none
	fan      *fan           // nil: no link has taken a copy yet
	place    int32          // of fan
	envelope *mesh.Envelope // of its body
	first    *event         // arrival that later ones repeat; nil: one of them could not
}

// body is an envelope with the hops that its fans have in common.
type body struct {
	envelope *mesh.Envelope
	fans     int32
}

// fan is the copies of one send. It fills a cache line.
type fan struct {
	body, copies int32
	length       int32
	hops         [fanHops]sim.NodeID // after those of the body; then the receivers of repeated arrivals
}

const fanHops = 13

// share adds a copy to the fan of the send in progress, and returns the envelope of its body.
func (w *World) share() *mesh.Envelope {
	s := &w.shares
	if s.fan == nil {
		at := w.bodyOfSent()
		b := s.bodies.at(at)
		b.fans++
		s.place, s.envelope = s.fans.take(), b.envelope
		s.fan = s.fans.at(s.place)
		s.fan.body, s.fan.copies, s.fan.length = at, 0, int32(copy(s.fan.hops[:], s.sent.Hops[len(b.envelope.Hops):]))
	}
	s.fan.copies++
	return s.envelope
}

// scheduleShared schedules the arrival of a copy of the send in progress. Over links of equal
// latency, copies arrive one after the other, and differ only in receiver and cause. So one entry
// of the event queue stands for the first ones of a fan, as far as that has room for their
// receivers.
func (w *World) scheduleShared(at clock.Time, from, to sim.NodeID, cause, tag uint64, damaged bool) {
	s := &w.shares
	envelope := w.share()
	f, first := s.fan, s.first
	if n := f.copies - 1; first != nil && f.length+n <= fanHops && cause == first.cause+uint64(n) && tag == first.tag && damaged == first.damaged && w.engine.Repeat(at) {
		f.hops[f.length+n-1] = to
		return
	}
	e := w.engine.Append(at)
	e.kind, e.node, e.from, e.cause, e.tag, e.damaged = arrival, to, from, cause, tag, damaged
	e.envelope, e.shared, e.source = envelope, true, s.place
	if s.first = nil; f.copies == 1 && w.nodes[from].router != nil {
		s.first = e
	}
}

// repeatArrival turns the first arrival of a fan into a later one.
func (w *World) repeatArrival(e *event, n int) {
	f := w.shares.fans.at(e.source)
	e.node, e.cause = f.hops[int(f.length)+n-1], e.cause+uint64(n)
}

// bodyOfSent returns the body from which the sent envelope came, or a new one.
func (w *World) bodyOfSent() int32 {
	s := &w.shares
	if s.sent == s.arrived {
		if e := s.bodies.at(s.arrivedBody).envelope; len(s.sent.Hops)-len(e.Hops) <= fanHops {
			e.TakeHints(s.sent)
			return s.arrivedBody
		}
	}
	at := s.bodies.take()
	*s.bodies.at(at) = body{envelope: w.clone(s.sent)}
	return at
}

// unshare gives an arrival an envelope of its own; the last one takes that of the body.
func (w *World) unshare(e *event) {
	s := &w.shares
	f := s.fans.at(e.source)
	if f.copies--; f.copies > 0 || s.releaseFan(e.source) {
		if e.envelope = w.clone(e.envelope); w.nodes[e.node].router != nil {
			s.arrived, s.arrivedBody = e.envelope, f.body
		}
	}
	e.shared, e.envelope.Hops = false, append(e.envelope.Hops, f.hops[:f.length]...)
	addHop(e.envelope, e.node, e.copyNumber())
}

// releaseFan ends a fan whose copies have all arrived, and reports whether its body has others.
func (s *shares) releaseFan(place int32) (others bool) {
	at := s.fans.at(place).body
	b := s.bodies.at(at)
	s.fans.release(place)
	if b.fans--; b.fans == 0 {
		s.bodies.release(at)
	}
	return b.fans > 0
}

// sharedPath is pathOf for an arrival that is shared.
func (w *World) sharedPath(e *event) []sim.NodeID {
	f := w.shares.fans.at(e.source)
	return append(append(w.pathOf(e.envelope), f.hops[:f.length]...), e.node)
}

// slots holds values by number. They lie in chunks, so that growing copies nothing.
type slots[T any] struct {
	chunks []*[slotChunk]T
	used   int32
	free   []int32
}

const slotChunk = 64

func (s *slots[T]) at(i int32) *T { return &s.chunks[uint32(i)/slotChunk][uint32(i)%slotChunk] }

// take returns the number of an unused value, which may not be zero.
func (s *slots[T]) take() int32 {
	if last := len(s.free) - 1; last >= 0 {
		i := s.free[last]
		s.free = s.free[:last]
		return i
	}
	if s.used%slotChunk == 0 {
		s.chunks = append(s.chunks, new([slotChunk]T))
	}
	s.used++
	return s.used - 1
}

// release ends the use of a value. It stays as it is until the next take.
func (s *slots[T]) release(i int32) { s.free = append(s.free, i) }
