package meter

import (
	"cmp"
	"slices"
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

// stream follows the messages of one traffic entry from one node to another. A message is missing if another is
// sent before the next arrival. That rule ignores steady latency, but counts the wait in a session or store.
type stream struct {
	entry    *entry
	from, to sim.NodeID

	pending []message // sent since the latest arrival
	hadPath bool
	latest  arrival
	misses  frequency // how often messages were missing between two arrivals of one period

	gap *gap // nil until a message is missing, as in most streams
}

type message struct {
	id     trace.EnvelopeID
	sent   clock.Time
	period int // the number of changes before it
	path   connection

	isTypical bool       // it had a path, and no fault impaired the mesh
	random    bool       // it was lost at random
	obstacle  *span      // the fault that dropped one of its packets, or nil
	attacker  sim.NodeID // the adversary that did, or sim.NoNode
}

// gap has the silences of a stream: the current ones, and the longest that have ended.
type gap struct {
	timed    silence // the messages with a steady path in one period, except those lost at random
	unbroken silence // the messages with any path in any period, except those lost at random
	blind    silence // those too

	candidates                                  []silence // timed ones, without those that are both shorter and smaller than another
	longestTimed, longestUnbroken, longestBlind silence
	longestWait                                 time.Duration // for an arrival, around a timed silence
	unfinished                                  silence       // the unbroken one that the end of the run has cut short
}

// silence is a series of missing messages.
type silence struct {
	first, last      message
	messages         int
	elapsed          time.Duration // from the first to the last, without the times that had no path
	longest, second  time.Duration // the two longest pauses between them
	sinceInterrupted int           // the messages since one had no path
	obstacle         *span         // the latest fault that dropped one of them
}

func (x *silence) add(m *message) {
	if x.messages == 0 {
		x.first = *m
	}
	if x.sinceInterrupted > 0 {
		pause := m.sent.Sub(x.last.sent)
		x.elapsed += pause
		x.second, x.longest = max(x.second, min(pause, x.longest)), max(x.longest, pause)
	}
	x.last, x.obstacle = *m, cmp.Or(m.obstacle, x.obstacle)
	x.messages++
	x.sinceInterrupted++
}

// length counts the longest pause only as the second longest, so that two short outages with no message between
// them don't make a long one.
func (x *silence) length() time.Duration { return x.elapsed - x.longest + x.second }

func (x *silence) dominates(other *silence) bool {
	return x.length() >= other.length() && x.messages >= other.messages
}

// keepIfLonger replaces x by a silence that is longer, and that reaches into the measured time.
func (x *silence) keepIfLonger(other *silence, from clock.Time) {
	if other.elapsed > x.elapsed && other.last.sent >= from {
		*x = *other
	}
}

func (s *stream) send(m message) {
	if n := len(s.pending); n > 1 && m.sent.Sub(s.pending[0].sent) > 2*dropWait {
		old := 0
		for old < n && m.sent.Sub(s.pending[old].sent) > dropWait {
			old++
		}
		s.miss(s.pending[:old])
		s.pending = slices.Delete(s.pending, 0, old)
	}
	s.pending = append(s.pending, m)
	s.hadPath = s.hadPath || m.path >= weakPath
}

// find returns a pending message, or nil.
func (s *stream) find(id trace.EnvelopeID) *message {
	for i := len(s.pending) - 1; i >= max(len(s.pending)-maxSought, 0); i-- {
		if s.pending[i].id == id {
			return &s.pending[i]
		}
	}
	return nil
}

// arrival is that of a message.
type arrival struct {
	at      clock.Time
	latency time.Duration
	period  int
}

// arrive ends the current silences. changed is when the arrival's period began.
func (s *stream) arrive(a arrival, changed clock.Time) {
	if n := len(s.pending); n > 0 {
		isTrial := s.latest.period == a.period && s.pending[n-1].path == steadyPath
		s.settle()
		missed := s.gap != nil && s.gap.timed.messages > 0
		if isTrial {
			s.misses.add(missed)
			s.entry.misses.add(missed)
		}
		if missed && s.gap.timed.last.period == a.period {
			s.gap.longestWait = max(s.gap.longestWait, a.at.Sub(max(s.latest.at, changed, s.entry.measuredFrom)))
		}
	}
	s.endSilences()
	s.latest = a
}

// finish ends the silences at the end of the run. It may be called again.
func (s *stream) finish() {
	if s.settle(); s.gap != nil && s.gap.unbroken.messages > 0 {
		s.gap.unfinished = s.gap.unbroken
	}
	s.endSilences()
}

// settle counts the pending messages as missing, except for those sent last, which may be on their way.
func (s *stream) settle() {
	n := len(s.pending)
	for n > 0 && s.pending[n-1].sent == s.pending[len(s.pending)-1].sent {
		n--
	}
	if n > 0 {
		s.miss(s.pending[:n])
	}
	s.pending = s.pending[:0]
}

// miss adds missing messages to the current silences.
func (s *stream) miss(messages []message) {
	if s.gap == nil {
		s.gap = &gap{}
	}
	g := s.gap
	for i := range messages {
		m := &messages[i]
		if m.period != g.timed.last.period {
			g.endTimed()
		}
		// An adversary may be no detour. But while a fault drops the messages, routing hasn't even tried it.
		if m.path == noPath || m.path == dishonestPath && m.obstacle == nil {
			g.unbroken.sinceInterrupted, g.blind.sinceInterrupted = 0, 0
			continue
		}
		if g.blind.add(m); m.random {
			if m.isTypical {
				s.entry.randomLoss.hits++
			}
			continue
		}
		if g.unbroken.add(m); m.path == steadyPath {
			g.timed.add(m)
		}
	}
}

func (g *gap) endTimed() {
	x := g.timed
	if x.messages == 0 {
		return
	}
	g.timed = silence{}
	g.longestTimed.keepIfLonger(&x, 0)
	isDominated := slices.ContainsFunc(g.candidates, func(other silence) bool { return other.dominates(&x) })
	if x.messages >= MinMessages && !isDominated {
		g.candidates = slices.DeleteFunc(g.candidates, func(other silence) bool { return x.dominates(&other) })
		g.candidates = append(g.candidates, x)
	}
}

func (s *stream) endSilences() {
	if g := s.gap; g != nil && g.blind.messages > 0 {
		g.endTimed()
		g.longestUnbroken.keepIfLonger(&g.unbroken, s.entry.measuredFrom)
		g.longestBlind.keepIfLonger(&g.blind, s.entry.measuredFrom)
		g.unbroken, g.blind = silence{}, silence{}
	}
}
