package sessionmodel

import (
	"slices"

	"meshsim/trace"
)

// maxRanges limits the selective acknowledgements in a segment.
const maxRanges = 4

// receiver holds the segments that have arrived under one name.
type receiver struct {
	slots        []slot // by sequence number
	next, unread uint64 // the first sequence number that has not arrived, and the first that is not read
	expected     [3]struct{ index, offset uint64 }
	retry        uint64 // the newest that has arrived
	lastSeq      uint64 // of the latest arrival
	granted      uint64 // credit in the latest segment
	ackDue       reason // zero if none is
}

type slot struct {
	*Segment // nil until it arrives
	read     bool
}

// grant returns the credit that the end can give.
func (s *end) grant() uint64 { return s.unread + uint64(s.model.config.Window) }

// store handles the data in a segment.
func (s *end) store(e *trace.Event, g *Segment) (trace.Reason, reason) {
	window, unread := uint64(s.model.config.Window), s.unread
	why := because("S10", "its receive window covers %d sequence numbers on either side of %d", window, unread)
	if g.Seq >= unread+window || g.Seq+window < unread || !slices.Contains(channels, g.Channel) {
		return trace.Replay, why
	}
	s.retry, s.ackDue = max(s.retry, g.Retry), because("S3", "a data segment has arrived")
	s.lastSeq = g.Seq
	for uint64(len(s.slots)) <= g.Seq {
		s.slots = append(s.slots, slot{})
	}
	if s.slots[g.Seq].Segment != nil {
		s.ackDue = because("S10", "a data segment has arrived again")
		return trace.NoReason, why
	}
	s.slots[g.Seq].Segment, s.hops = g, len(e.Path)-1
	for s.next < uint64(len(s.slots)) && s.slots[s.next].Segment != nil {
		s.next++
	}
	s.assemble()
	return trace.NoReason, why
}

// isNext reports whether a slot holds what comes next in its channel.
func (r *receiver) isNext(f *slot) bool {
	if f.Segment == nil || f.read {
		return false
	}
	want := r.expected[slices.Index(channels, f.Channel)]
	return f.Index == want.index && f.Offset == want.offset
}

// assemble frees the slots of in-order fragments that don't end a message, and of messages that are read.
func (r *receiver) assemble() {
	for seq := r.unread; seq < uint64(len(r.slots)); seq++ {
		f := &r.slots[seq]
		if r.isNext(f) && f.More {
			f.read = true
			r.expected[slices.Index(channels, f.Channel)].offset += f.Size
		}
		if f.read && seq == r.unread {
			r.unread++
		}
	}
}

// readable returns the earliest complete message that is next in a channel, or nil. "" is any channel.
func (r *receiver) readable(channel string) *slot {
	for seq := r.unread; seq < uint64(len(r.slots)); seq++ {
		if f := &r.slots[seq]; r.isNext(f) && (channel == "" || channel == f.Channel) {
			return f
		}
	}
	return nil
}

// read delivers the messages that the reader can take by now.
func (s *end) read() {
	for f := s.readable(""); f != nil && s.now >= s.nextRead; f = s.readable("") {
		rule := "S4"
		if f.Offset > 0 {
			rule = "S14"
		}
		s.deliver(f, because(rule, "it is complete and next in its channel, and the reader is free"))
		s.nextRead = s.now.Add(s.model.config.ReadInterval)
	}
}

func (s *end) deliver(f *slot, why reason) {
	s.deliveries = append(s.deliveries, step{kind: trace.SessionDeliver, id: f.Message, channel: f.Channel, n: f.Index, session: s.opened, reason: why, cause: s.cause})
	want := &s.expected[slices.Index(channels, f.Channel)]
	f.read, want.index, want.offset = true, want.index+1, 0
	s.assemble()
}

// discardReceived delivers the messages that are in order, and drops those behind a gap.
func (s *end) discardReceived(why reason) {
	for f := s.readable(""); f != nil; f = s.readable("") {
		s.deliver(f, why)
	}
	for _, f := range s.slots[s.unread:] {
		if f.Segment != nil && !f.read && !f.More {
			s.drops = append(s.drops, step{kind: trace.SessionDrop, id: f.Message, channel: f.Channel, word: "unread", reason: why, cause: s.cause})
		}
	}
	s.receiver = receiver{}
}

// ranges returns the highest ranges that have arrived after the first gap, in descending order.
// The last one gives way to a lower one with the latest arrival.
func (r *receiver) ranges() (all [][2]uint64) {
	for seq := uint64(len(r.slots)); seq > r.next; seq-- {
		switch last := len(all) - 1; {
		case r.slots[seq-1].Segment == nil:
		case last >= 0 && all[last][0] == seq:
			all[last][0]--
		case len(all) < maxRanges:
			all = append(all, [2]uint64{seq - 1, seq})
		case r.next < r.lastSeq && r.lastSeq < all[last][0]:
			all[last] = [2]uint64{seq - 1, seq}
		}
	}
	return all
}
