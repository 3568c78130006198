package rtt

import (
	"container/heap"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
)

const ms = time.Millisecond

func at(d time.Duration) clock.Time { return clock.Time(d) }

// In tests, fingerprints are letters and messages are numbers.
type (
	testSegment = Segment[string, int]
	testSession = Session[string, int]
)

// tb is the part of testing.TB and rapid.T that the helpers need.
type tb interface {
	require.TestingT
	Helper()
}

// side is one of the two peers.
type side struct {
	session     *testSession
	out         Outbox[string, int]
	incarnation uint64
	events      []string // events with their times
	read        []int    // delivered messages in order, over all incarnations
	lost        map[int]LossReason
	sent        [kindCount]int
}

// pair is two peers and the link between them.
type pair struct {
	t     tb
	cfg   Config
	now   clock.Time
	sides [2]*side
	// carry returns the arrival times of a segment from one side: none if it is lost,
	// several if it is duplicated.
	carry    func(from int, g *testSegment) []clock.Time
	inFlight arrivals
	pushed   int
}

// arrival is a segment in flight.
type arrival struct {
	at    clock.Time
	order int
	to    int
	g     testSegment
}

type arrivals []arrival

func (a arrivals) Len() int { return len(a) }
func (a arrivals) Less(i, j int) bool {
	return a[i].at < a[j].at || a[i].at == a[j].at && a[i].order < a[j].order
}
func (a arrivals) Swap(i, j int) { a[i], a[j] = a[j], a[i] }
func (a *arrivals) Push(v any)   { *a = append(*a, v.(arrival)) }
func (a *arrivals) Pop() any {
	v := (*a)[len(*a)-1]
	*a = (*a)[:len(*a)-1]
	return v
}

// newPair returns a pair with a link that loses nothing and has this one-way delay.
func newPair(t tb, cfg Config, delay time.Duration) *pair {
	p := &pair{t: t, cfg: cfg}
	p.carry = func(int, *testSegment) []clock.Time { return []clock.Time{p.now.Add(delay)} }
	for i := range p.sides {
		p.sides[i] = &side{lost: map[int]LossReason{}}
		p.start(i)
	}
	return p
}

// start starts the next incarnation of a side.
func (p *pair) start(i int) {
	x := p.sides[i]
	x.incarnation++
	name := Name[string]{From: string(rune('A' + i)), To: string(rune('B' - i)), FromIncarnation: x.incarnation}
	x.session = New(p.cfg, name, Chance{sim.Seed(1).Stream("node/" + name.From), sim.Hash(name.To)}, &x.out)
}

// call calls a session, and processes its outbox.
func (p *pair) call(i int, call func(*testSession)) {
	x := p.sides[i]
	call(x.session)
	p.collect(i)
}

func (p *pair) collect(i int) {
	x := p.sides[i]
	for _, g := range x.out.Gone {
		require.NotContains(p.t, x.lost, g.Message)
		x.lost[g.Message] = g.Why
	}
	for _, e := range x.out.Events {
		x.events = append(x.events, formatEvent(p.now, e))
	}
	for _, d := range x.out.Delivered {
		x.read = append(x.read, d.Message)
	}
	for k := range x.out.Segments {
		g := &x.out.Segments[k]
		x.sent[g.Kind]++
		for _, t := range p.carry(i, g) {
			p.pushed++
			heap.Push(&p.inFlight, arrival{t, p.pushed, 1 - i, *g})
		}
	}
	x.out.Reset()
	checkSession(p.t, x.session)
}

func formatEvent(now clock.Time, e Event) string {
	s := fmt.Sprint(now, " ", e.Kind)
	switch e.Kind {
	case Closed:
		s += " " + string(e.Reason)
	case Opened, Reborn:
		s += fmt.Sprint(" ", e.Count)
	case Retransmitted:
		s += fmt.Sprint(" ", e.Seq, " ", e.Count)
	case Replayed:
		s += fmt.Sprint(" ", e.Seq)
	}
	return s
}

// checkSession checks what must hold after every call.
func checkSession(t tb, s *testSession) {
	n := s.Stats()
	must := func(holds bool, rule string) {
		if !holds { // an assertion after each step would take most of the time of these tests
			require.Failf(t, rule, "%+v", n)
		}
	}
	must(n.Attempted == n.Enqueued+n.DroppedNewest+n.Errors+uint64(n.Waiting), "every offer is counted")
	must(n.Enqueued == n.Sent+uint64(n.Queued)+n.DroppedOldest+n.Lost, "every queued message is counted")
	must(max(s.queue.len, n.MaxQueueLen) <= s.cfg.MaxQueue, "the queue is bounded")
	must(max(s.send.flight.len(), s.receive.slots.len()) <= s.cfg.Window, "the windows are bounded")
	must(n.Waiting <= maxWaiting, "waiting offers are bounded")
	must(n.Waiting == 0 || s.queue.len == s.cfg.MaxQueue, "offers wait only if there is no room")
	lost, flight := 0, 0
	for seq := s.send.flight.base; seq < s.send.flight.end; seq++ {
		switch f := s.send.flight.at(seq); f.state {
		case segmentLost:
			lost++
		case segmentInFlight:
			flight += s.charge(f.size)
		}
	}
	must(lost == s.send.lost, "lost segments are counted")
	must(flight == s.window.InFlight, "bytes in flight are counted")
	must((flight > 0) == (s.send.retransmitAt != clock.Never), "the timer runs while something is in flight")
}

// offer offers a message at one side.
func (p *pair) offer(i int, ch Channel, size, m int) (o Outcome) {
	p.call(i, func(s *testSession) { o = s.Offer(p.now, ch, size, m) })
	return o
}

// run processes everything up to a time, arrivals before deadlines.
func (p *pair) run(until clock.Time) {
	for p.step(until) {
	}
	p.now = until
}

func (p *pair) step(until clock.Time) bool {
	next := clock.Never
	if len(p.inFlight) > 0 {
		next = p.inFlight[0].at
	}
	who := -1
	for i, x := range p.sides {
		if d := x.session.Deadline(); d < next {
			next, who = d, i
		}
	}
	if next > until {
		return false
	}
	require.GreaterOrEqual(p.t, next, p.now, "a deadline that has passed")
	p.now = next
	if who < 0 {
		a := heap.Pop(&p.inFlight).(arrival)
		p.call(a.to, func(s *testSession) { s.Take(p.now, &a.g) })
		return true
	}
	p.call(who, func(s *testSession) { s.OnDeadline(p.now) })
	require.Greater(p.t, p.sides[who].session.Deadline(), p.now, "a deadline that was missed")
	return true
}

// noJitter returns the default configuration without randomness.
func noJitter() Config {
	c := Default()
	c.Heartbeat = 250 * time.Millisecond // keeps the tests short
	c.HeartbeatTimeout = time.Second
	c.Jitter = 0
	return c
}

// openedPair returns a pair with an open session.
func openedPair(t *testing.T, cfg Config, delay time.Duration) *pair {
	p := newPair(t, cfg, delay)
	p.call(0, func(s *testSession) { s.Connect(p.now) })
	p.run(at(2 * delay))
	require.True(t, p.sides[0].session.IsOpen())
	require.True(t, p.sides[1].session.IsOpen())
	return p
}

// isProbe lets the tests of time-outs drop probes, whose echoes would reveal each loss first.
func isProbe(g *testSegment) bool { return g.Kind == Heartbeat && g.Retry > 0 }
