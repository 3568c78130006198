package sessionmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/trace"
)

// The most that a segment adds to a whole message, besides the name of its type, and to a fragment.
const (
	messageOverhead  = 483
	FragmentOverhead = 493
)

// maxWaiting limits the offers that wait for room.
const maxWaiting = 1024

// channels lists the channels by priority, and turns the segments that each may send in a round.
var (
	channels = []string{"control", "state", "knowledge"}
	turns    = [3]int{4, 2, 1}
)

// queue holds the messages that an end has not sent completely, as their session_offer events.
type queue struct {
	queued  []*trace.Event
	waiting []waitingOffer
	started [3]fragment // by channel: the latest fragment
	left    [3]int      // turns in this round
}

// waitingOffer is a message that waits for room in the queue.
type waitingOffer struct {
	offer *trace.Event
	since clock.Time
}

// fragment is the content of a data segment.
type fragment struct {
	offer               *trace.Event
	index, offset, size uint64
	more                bool
}

// offer enqueues a message, or applies the overflow policy.
func (s *end) offer(e *trace.Event) {
	if s.phase == idle {
		s.connect(because("S1", "a message is offered to an idle session"))
	} else if s.phase == opening && s.waits > 1 && !s.hasData() && s.base == uint64(len(s.sent)) {
		s.connect(because("S9", "a message is offered to an empty session that is backing off"))
	}
	c := s.model.config
	if len(s.queued) < int(c.MaxQueue) {
		s.queued = append(s.queued, e)
		return
	}
	why := because("S5", "its send queue is full, with %d messages", len(s.queued))
	s.notice(step{kind: trace.SessionOverflow, word: c.Overflow, channel: e.Channel, reason: why})
	switch {
	case c.Overflow == "drop_oldest":
		s.drop(s.queued[0], c.Overflow, why)
		s.queued = append(s.queued[1:], e)
	case c.Overflow != "block":
		s.drop(e, c.Overflow, why)
	case s.phase == suspended:
		s.drop(e, "disconnected", because("S6", "its send queue is full and the session has closed"))
	case len(s.waiting) == maxWaiting:
		s.drop(e, "error", why)
	default:
		s.waiting = append(s.waiting, waitingOffer{e, s.now})
	}
}

// failOffer drops the offer that has waited longest for room.
func (s *end) failOffer() {
	s.drop(s.waiting[0].offer, "timeout", because("S6", "the message has waited for room since %v", s.waiting[0].since))
	s.waiting = s.waiting[1:]
}

// discardQueue drops the messages that are partly sent and, if all is set, the queued ones.
func (s *end) discardQueue(all bool, why reason) {
	for _, f := range s.started {
		if f.more {
			s.drop(f.offer, "lost", why)
		}
	}
	if s.started = [3]fragment{}; all {
		for _, offer := range s.queued {
			s.drop(offer, "lost", why)
		}
		s.queued = nil
	}
}

func (q *queue) hasData() bool {
	return len(q.queued) > 0 || q.started[0].more || q.started[1].more || q.started[2].more
}

// peek returns the next fragment of the channel whose turn it is. The queue must have data.
func (s *end) peek() fragment {
	for ch, last := range s.started {
		if s.left[ch] == 0 {
			continue
		}
		if last.more {
			return s.cut(last.offer, last.index, last.offset+last.size)
		}
		if i := slices.IndexFunc(s.queued, func(e *trace.Event) bool { return e.Channel == channels[ch] }); i >= 0 {
			if last.offer == nil {
				return s.cut(s.queued[i], 0, 0)
			}
			return s.cut(s.queued[i], last.index+1, 0)
		}
	}
	s.left = turns
	return s.peek()
}

// cut returns as much of a message from an offset as fits in a segment.
func (s *end) cut(offer *trace.Event, index, offset uint64) fragment {
	total := uint64(max(offer.Size, 1))
	size := total - offset
	if mtu := s.model.mtu; mtu > 0 && offer.Size+int64(len(offer.Type))+messageOverhead > mtu {
		size = min(size, uint64(mtu-FragmentOverhead), max(total-1, 1))
	}
	return fragment{offer, index, offset, size, offset+size < total}
}

// dequeue removes the fragment that peek returned, and admits a waiting offer if that makes room.
func (q *queue) dequeue(f fragment) {
	ch := slices.Index(channels, f.offer.Channel)
	q.started[ch] = f
	q.left[ch]--
	if i := slices.Index(q.queued, f.offer); i >= 0 {
		q.queued = slices.Delete(q.queued, i, i+1)
		if len(q.waiting) > 0 {
			q.queued, q.waiting = append(q.queued, q.waiting[0].offer), q.waiting[1:]
		}
	}
}
