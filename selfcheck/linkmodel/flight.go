package linkmodel

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// flight is a packet that a link has accepted. A duplicate has a separate flight.
type flight struct {
	link     *link
	settings *settings    // under which the link took it
	event    *trace.Event // its envelope_transmitted event
	ahead    int32        // the number of its next event, or 0

	low, high     time.Duration // bounds of its propagation delay
	start, arrive clock.Time    // as last recorded
	latest        clock.Time    // the link's lastArrival before it
	gone          bool          // it is lost, or dropped before it was fully sent
	corrupt       answer
}

// answer is the result of a random draw, which is unknown if the packet's key is.
type answer uint8

const (
	no answer = iota
	yes
	unknown
)

// allows reports whether an observation agrees with the answer.
func (a answer) allows(seen bool) bool { return a == unknown || (a == yes) == seen }

// The random streams of a link.
const (
	lossStream = iota
	burstStream
	corruptStream
	duplicateStream
	reorderStream
	latencyStream
	evictStream
	streamCount
)

var streamNames = [streamCount]string{"loss", "burst_loss", "corrupt", "duplicate", "reorder", "latency", "evict"}

// Stream returns one of a link's random streams.
func (r Run) Stream(l *topology.MeshLink, name string) *sim.Stream {
	return new(r.Scenario.Seed.Stream("link/" + r.Mesh.Nodes[l.From].Key + "->" + r.Mesh.Nodes[l.To].Key + "/" + name))
}

func (m *model) stream(l *link, which int) *sim.Stream {
	if l.streams[which] == nil {
		l.streams[which] = m.Stream(l.MeshLink, streamNames[which])
	}
	return l.streams[which]
}

// hit tells whether an event with the given probability happens to a packet or its duplicate.
func (m *model) hit(l *link, p *packet, copy int32, chance schema.Ratio, stream int) answer {
	switch {
	case chance == 0:
		return no
	case chance < sim.One && !p.keyed:
		return unknown
	case chance.Hit(m.stream(l, stream).Draw(p.key, uint32(copy))):
		return yes
	}
	return no
}

// BurstChain is the Gilbert–Elliott chain of a link. It starts in the good state, and depends on the
// order of the packets rather than on their keys.
type BurstChain struct {
	Bad   bool
	Steps uint64
}

// Loses advances the chain by one packet, and reports whether that packet is lost. A link that can't
// lose a packet from the good state has no burst loss, and keeps the state of its chain.
func (c *BurstChain) Loses(loss schema.BurstLoss, stream func() *sim.Stream) bool {
	if loss.P == 0 && loss.Good == 0 {
		return false
	}
	words := stream().Block(sim.Key{N: c.Steps}, 0, 0)
	c.Steps++
	leave, lose := loss.P, loss.Good
	if c.Bad {
		leave = loss.R
	}
	if leave.Hit(words[0]) {
		c.Bad = !c.Bad
	}
	if c.Bad {
		lose = loss.Bad
	}
	return lose.Hit(words[1])
}

func (c BurstChain) String() string {
	return fmt.Sprintf("the burst-loss chain is in the %s state after %d packets", either(c.Bad, "bad", "good"), c.Steps)
}

// transmit checks the events of a packet whose first transmitter starts on it at first.
func (m *model) transmit(l *link, p *packet, s *transmission, first clock.Time) {
	e, flights := p.event, len(m.flights)
	burst := l.burst.Loses(p.settings.keys.BurstLoss, func() *sim.Stream { return m.stream(l, burstStream) })
	m.propagate(l, p, e, s, first, burst)
	var twin *trace.Event
	if seq := m.next[e.Seq]; seq != 0 && m.event(seq).Copy == 1 && m.event(seq).Peer == e.Peer && m.event(seq).T == e.T {
		twin = m.event(seq)
	}
	if want := m.hit(l, p, 0, p.settings.keys.Duplicate, duplicateStream); !want.allows(twin != nil) {
		m.fail(l, e, ruleImpairment, p.settings.describe("duplicate"), "%s, contrary to the packet's random value", either(twin != nil, "duplicates a packet", "doesn't duplicate a packet"))
	} else if twin != nil {
		m.open[twin.Seq] = false
		m.propagate(l, p, twin, s, first, false)
	}
	s.flights = m.flights[flights:]
}

// propagate checks the times and the loss of a packet or its duplicate.
func (m *model) propagate(l *link, p *packet, e *trace.Event, s *transmission, first clock.Time, burst bool) {
	keys := p.settings.keys
	m.flights = append(m.flights, flight{link: l, settings: p.settings, event: e, ahead: m.first[e.Seq], start: e.Start, arrive: e.Arrive})
	f := &m.flights[len(m.flights)-1]
	if e.Start != first {
		m.fail(l, e, ruleRate, "once the packet is enqueued: "+m.describeQueue(l, s.ready), "starts transmitting%s at %v; expected: %v", either(l.uplink != nil, " on its sender's uplink", ""), e.Start, first)
	}
	seen, want := trace.NoReason, trace.NoReason
	if drop := m.peek(f); drop != nil && drop.T == e.T && (drop.Reason == trace.Loss || drop.Reason == trace.BurstLoss) {
		seen, f.gone = m.take(f).Reason, true
	}
	if lost := m.hit(l, p, e.Copy, p.settings.lossAt(p.taken), lossStream); lost == yes || lost == unknown && seen == trace.Loss {
		want = trace.Loss
	} else if burst {
		want = trace.BurstLoss
	}
	if seen != want {
		basis := p.settings.describe("loss", "burst_loss")
		if l.burst.Steps > 0 {
			basis += "; " + l.burst.String()
		}
		m.fail(l, e, ruleImpairment, basis, "%s; expected: it %s", lossText[seen], lossText[want])
	}
	f.corrupt = m.hit(l, p, e.Copy, keys.Corrupt, corruptStream)
	f.low, f.high = p.settings.latency.sample(p.taken, func() (uint64, bool) { return m.stream(l, latencyStream).Draw(p.key, uint32(e.Copy)), p.keyed })
	switch m.hit(l, p, e.Copy, keys.Reorder, reorderStream) {
	case yes:
		f.low, f.high = 0, 0
	case unknown:
		f.low = 0
	}
	f.low, f.high = f.low+p.settings.clog, f.high+p.settings.clog
	if wrong := f.check(s.end); wrong != "" {
		basis := f.describe(s)
		if l.uplink != nil {
			basis += fmt.Sprintf("; before that, its sender's uplink transmits it from %v to %v", first, s.ready)
		}
		m.fail(l, e, ruleLatency, basis, "plans %s", wrong)
	}
}

var lossText = map[trace.Reason]string{
	trace.NoReason: "doesn't lose the packet", trace.Loss: "drops the packet as loss", trace.BurstLoss: "drops the packet as burst_loss",
}

// peek returns the next event of a flight, or nil.
func (m *model) peek(f *flight) *trace.Event {
	if f.ahead == 0 {
		return nil
	}
	return m.event(f.ahead)
}

// take returns the next event of a flight, which the model has explained.
func (m *model) take(f *flight) *trace.Event {
	e := m.event(f.ahead)
	m.open[f.ahead], f.ahead = false, m.next[f.ahead]
	return e
}

// check compares the recorded arrival of a flight with the end of its transmission. It describes
// the disagreement, or returns "".
func (f *flight) check(end clock.Time) string {
	l, lowest, highest := f.link, end.Add(f.low), end.Add(f.high)
	f.latest = l.lastArrival
	fifo := f.settings.keys.FIFO
	if fifo {
		lowest, highest = max(lowest, f.latest), max(highest, f.latest)
	}
	if fifo && !f.gone {
		l.lastArrival = f.arrive
	}
	if f.arrive < lowest || f.arrive > highest {
		return fmt.Sprintf("an arrival at %v, a delay of %v from the expected end of the transmission; expected: %v%s, a delay of %v",
			f.arrive, f.arrive.Sub(end), lowest, either(lowest < highest, fmt.Sprint(" … ", highest), ""), lowest.Sub(end))
	}
	if (!fifo || f.arrive > f.latest) && f.arrive != clock.Never { // now its delay is known
		f.low, f.high = f.arrive.Sub(end), f.arrive.Sub(end)
	}
	return ""
}

func (f *flight) describe(s *transmission) string {
	text := fmt.Sprintf("its %d bytes are transmitted from %v to %v, and its delay is %v, with %s",
		s.bytes, s.start, s.end, f.low, f.settings.describe("bandwidth", "header", "latency", "reorder", "fifo"))
	if f.settings.keys.FIFO {
		text += fmt.Sprintf("; the packet before it arrives at %v", f.latest)
	}
	return text
}

// crash drops what a node has not fully sent.
func (m *model) crash(e *trace.Event) {
	m.uplinks[e.Node].sent = nil
	basis := func() string { return fmt.Sprintf("its sender goes down in event #%d", e.Seq) }
	down := m.Schedule.Nodes[e.Node].Down.At(e.T)
	atCrashPoint := down != nil && down.By.Strike == e.Seq
	for i := range m.leaving[e.Node] {
		l := &m.leaving[e.Node][i]
		m.serve(l, m.now-1)
		if q := &l.queue; atCrashPoint && len(q.waiting) > 0 && q.waiting[0].event.Seq < e.Seq {
			m.serve(l, m.now) // the link's turn came before the program's in this instant
		}
		m.flush(l, trace.NodeIsDown, basis)
	}
	m.held = slices.DeleteFunc(m.held, func(p heldPacket) bool {
		if p.link.From == e.Node {
			m.expectDrop(p.link, &p.packet, trace.NodeIsDown, ruleUnsent, basis)
		}
		return p.link.From == e.Node
	})
}

// rewind returns the transmissions that are not complete, and forgets their arrivals.
func (m *model) rewind(l *link) []transmission {
	unsent := l.line.unsent(m.now)
	if len(unsent) > 0 {
		l.lastArrival = unsent[0].flights[0].latest
	}
	return unsent
}

// flush checks that a link drops every packet that it has not fully sent.
func (m *model) flush(l *link, reason trace.Reason, basis func() string) {
	for _, s := range m.rewind(l) {
		for i := range s.flights {
			f := &s.flights[i]
			if f.gone {
				continue
			}
			f.gone = true
			if e := m.peek(f); e != nil && e.Layer == trace.Wire && e.Reason == reason && e.T == m.now {
				m.take(f)
			} else {
				m.fail(l, f.event, ruleUnsent, basis(), "doesn't drop a packet as %s at %v, although its transmission lasts until %v", reason, m.now, s.end)
			}
		}
	}
	q := &l.queue
	for len(q.waiting) > 0 {
		if p := q.remove(0); q.excuses(&p) {
			m.open[p.event.Seq] = false
		} else {
			m.expectDrop(l, &p, reason, ruleUnsent, basis)
		}
	}
	l.line.sent, q.firstAbove, q.dropping = nil, 0, false
}

// reschedule recomputes the transmissions that are not complete after a change of the link, and
// checks their new times.
func (m *model) reschedule(l *link, c *faultmodel.Change) {
	unsent := m.rewind(l)
	for i := range unsent {
		s := &unsent[i]
		if i > 0 {
			s.follow(&unsent[i-1])
		}
		s.finish(l)
		for k := range s.flights {
			f := &s.flights[k]
			e, start := f.event, f.start
			// Behind an uplink, a new start belongs to an outage of the same instant.
			if next := m.peek(f); isRescheduling(next) && m.follows(next, c) && (l.uplink == nil || next.Start == start) {
				e, f.start, f.arrive = m.take(f), next.Start, next.Arrive
			}
			if l.uplink == nil {
				start = s.start
			}
			switch wrong := f.check(s.end); {
			case f.gone:
			case f.start != start:
				m.fail(l, e, ruleRate, c.String()+"; "+l.describe("bandwidth"), "starts transmitting at %v after a link change; expected: %v", f.start, start)
			case wrong != "":
				m.fail(l, e, ruleRate, c.String()+"; now "+l.describe("bandwidth")+"; "+f.describe(s), "reschedules %s at a link change, and plans %s", either(s.start < m.now, "the rest of a transmission", "a waiting packet"), wrong)
			}
		}
	}
}

func isRescheduling(e *trace.Event) bool { return e != nil && e.Kind == trace.TransmissionRescheduled }

// follows reports whether an event belongs to a change rather than to a later one.
func (m *model) follows(e *trace.Event, c *faultmodel.Change) bool {
	if e.T != c.At {
		return false
	}
	for i := c.Event.Seq; i < e.Seq; i++ {
		if kind := m.Events[i].Kind; kind == trace.FaultBegin || kind == trace.FaultEnd {
			return false
		}
	}
	return true
}
