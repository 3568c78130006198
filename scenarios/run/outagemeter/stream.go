package outagemeter

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// A missing message waits for dropWait to learn why it was dropped, and is then judged as it stands. A drop is
// sought among the latest maxSought messages of its stream.
const (
	dropWait  = 5 * time.Second
	maxSought = 1024
)

// stream follows the messages of one traffic entry from one node to another. A request arrives when its response does.
// A message is missing if another is sent before the next arrival. That rule ignores steady latency, but counts the
// wait in a session or store.
type stream struct {
	ends
	entry *entry

	pending   []message     // those that no arrival has settled yet
	latest    arrival       // before the first one, it is when the stream began
	window    Window        // it covers its latest messages
	tried     clock.Time    // when it last sent or lost a message
	roundTrip time.Duration // of the latest request that was answered
	firstSent clock.Time
	firstTry  clock.Time // the first message since the latest arrival
	sent      int        // after the warm-up
	lost      int        // the messages since the latest arrival
	missing   int        // those of them that count
	misses    frequency  // how often messages were missing between two arrivals of one period

	longestGap time.Duration // between two measured arrivals
	staysApart bool          // it has lost messages at the end, for a reason that is excused but lasts
	leftOut    time.Duration // its longest gap that includes time without a path or an end

	routes [2][]sim.NodeID // the latest ones there and back

	current    silence
	candidates []silence // those that have ended, without those that are both shorter and smaller than another

	unserved      silence  // see missAroundCut
	isUnservedCut bool     // one of its messages had no path
	cut           *silence // the longest such series since the latest arrival; nil if there is none
	cuts          *cuts    // the finished ones; nil if there are none
}

type message struct {
	id     trace.EnvelopeID // that of the response, once a request has one
	n      int64
	sent   clock.Time
	period int // the number of changes before it
	path   connection

	random bool // it was lost at random
	drop   drop
}

// counts reports whether routing may be to blame if the message is missing.
func (m *message) counts() bool { return !m.random && m.path >= weakPath }

// silence is a series of missing messages with a steady path in one period, except those lost at random.
type silence struct {
	first, last     message
	messages        int
	longest, second time.Duration // the two longest pauses between them
	obstacle        *span         // the latest fault that dropped one of them
	drop            drop          // the latest one
	began           clock.Time    // before first, if it continues a silence that a change has ended
}

func (x *silence) add(m *message) {
	if x.messages == 0 {
		x.first, x.last, x.began = *m, *m, cmp.Or(x.began, m.sent)
	}
	pause := m.sent.Sub(x.last.sent)
	x.second, x.longest = max(x.second, min(pause, x.longest)), max(x.longest, pause)
	x.last, x.obstacle, x.drop = *m, cmp.Or(m.drop.obstacle, x.obstacle), cmp.Or(m.drop, x.drop)
	x.messages++
}

// length counts the longest pause only as the second longest, so that two short outages with no message between
// them don't make a long one.
func (x *silence) length() time.Duration { return x.last.sent.Sub(x.first.sent) - x.longest + x.second }

func (x *silence) dominates(other *silence) bool {
	return x.length() >= other.length() && x.messages >= other.messages
}

func (s *stream) send(m message) {
	overdue := m.sent.Add(-s.roundTrip - dropWait)
	if len(s.pending) > 1 && overdue.Sub(s.pending[0].sent) > dropWait {
		old := s.sentBefore(overdue)
		s.miss(s.pending[:old])
		s.pending = slices.Delete(s.pending, 0, old)
	}
	if s.sent == 0 {
		s.firstSent = m.sent
	}
	if len(s.pending)+s.lost == 0 {
		s.firstTry = m.sent
	}
	s.pending, s.tried, s.sent = append(s.pending, m), m.sent, s.sent+1
}

// sentBefore counts the pending messages that were sent before a time.
func (s *stream) sentBefore(t clock.Time) int {
	return sort.Search(len(s.pending), func(i int) bool { return s.pending[i].sent >= t })
}

// find returns a pending message, or nil. s may be nil.
func (s *stream) find(matches func(*message) bool) *message {
	if s == nil {
		return nil
	}
	for i := len(s.pending) - 1; i >= max(len(s.pending)-maxSought, 0); i-- {
		if matches(&s.pending[i]) {
			return &s.pending[i]
		}
	}
	return nil
}

// request returns the pending request with a number, or nil. s may be nil.
func (s *stream) request(n int64) *message {
	return s.find(func(m *message) bool { return m.n == n })
}

// arrival is that of a message.
type arrival struct {
	at, sent clock.Time
	period   int // 0 in the warm-up
}

// arrive ends the current silence. A request isn't missing until the stream's round trip has passed.
func (s *stream) arrive(a arrival) {
	due := len(s.pending)
	if s.roundTrip > 0 {
		due = s.sentBefore(a.at.Add(1 - s.roundTrip))
	}
	if due > 0 {
		isTrial := s.latest.period == a.period && s.pending[due-1].path == steadyPath
		s.settle(due)
		if isTrial {
			s.misses.add(s.current.messages > 0)
			s.entry.misses.add(s.current.messages > 0)
		}
	}
	if len(s.pending) > 0 { // the arrival settles its own request too, and those that it has overtaken
		s.pending = slices.Delete(s.pending, 0, s.sentBefore(a.sent+1))
	}
	if s.current.messages > 0 {
		s.endSilence()
	}
	s.endUnserved()
	if s.latest.period > 0 {
		s.longestGap = max(s.longestGap, a.at.Sub(s.latest.at))
	}
	s.latest, s.lost, s.missing, s.current.began = a, 0, 0, 0
}

// finish ends the last silence. It reports whether a message since the latest arrival can't be on its way
// any more, and whether routing may be to blame for such a message.
func (s *stream) finish(now clock.Time) (lost, missing bool) {
	var grace time.Duration
	if s.latest.sent >= 0 {
		grace = 2 * s.latest.at.Sub(s.latest.sent)
	}
	var last message
	if n := len(s.pending); n > 0 {
		last = s.pending[n-1]
		lost = last.drop.reason != trace.NoReason || now.Sub(last.sent) > grace
		missing = lost && last.counts()
	}
	s.settle(len(s.pending))
	s.endSilence()
	if lost {
		s.missAroundCut(&last)
	}
	s.endUnserved()
	isOverdue := now.Sub(s.latest.at) > grace
	return lost || isOverdue && s.lost > 0, missing || isOverdue && s.missing > 0
}

// settle counts the first n pending messages as missing, except for those sent last, which may be on their way.
func (s *stream) settle(n int) {
	if n > 1 {
		s.miss(s.pending[:s.sentBefore(s.pending[n-1].sent)])
	}
	s.pending = slices.Delete(s.pending, 0, n)
}

// miss adds missing messages to the current silence.
func (s *stream) miss(messages []message) {
	for i := range messages {
		m := &messages[i]
		if m.period != s.current.last.period {
			s.endSilence()
		}
		s.lost++
		s.missAroundCut(m)
		if m.counts() {
			s.missing++
		}
		if m.path != steadyPath {
			s.current.began = 0
		} else if !m.random {
			s.current.add(m)
		}
	}
}

func (s *stream) endSilence() {
	x := s.current
	s.current = silence{began: x.began}
	if x.messages >= MinMessages && !slices.ContainsFunc(s.candidates, func(other silence) bool { return other.dominates(&x) }) {
		s.candidates = slices.DeleteFunc(s.candidates, func(other silence) bool { return x.dominates(&other) })
		s.candidates = append(s.candidates, x)
	}
}
