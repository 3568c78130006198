package rerun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// deliveryTracker is a sink that follows every application message to its end.
type deliveryTracker struct {
	*eventFormatter
	byID     map[trace.EnvelopeID]*deliveryOutcome
	order    []*deliveryOutcome
	expected int
	up       map[sim.NodeID]bool                  // nodes that are running
	deadline func(*deliveryOutcome) time.Duration // set by failureExplainer.messages
	until    clock.Time                           // later events don't count
}

// deliveryOutcome is what happened to one message.
type deliveryOutcome struct {
	first     trace.Event // its envelope_sent
	expected  int         // number of deliveries
	delivered int
	latency   time.Duration // of the slowest delivery
	hops      int           // of the longest path of a delivery
	arrived   clock.Time    // time of the first delivery
	last      clock.Time    // time of the last delivery
	fastest   time.Duration // latency of the first delivery
	open      int           // copies under way, or its place in a session
	again     int           // duplicates that reached a destination
	lastDrop  trace.Event   // Seq 0: none. Duplicates and dead ends of a flood do not count
}

func newDeliveryTracker(names []string) *deliveryTracker {
	return &deliveryTracker{eventFormatter: newEventFormatter(names), byID: map[trace.EnvelopeID]*deliveryOutcome{}, up: map[sim.NodeID]bool{}, until: clock.Never}
}

// Emit implements trace.Sink.
func (f *deliveryTracker) Emit(e *trace.Event) {
	f.observe(e)
	switch e.Kind {
	case trace.NodeUp:
		f.up[e.Node] = true
	case trace.NodeDown:
		delete(f.up, e.Node)
	}
	if e.T > f.until || e.Flow.Name == "" || e.Segment() { // a message in a segment is reported by its session
		return
	}
	m := f.byID[e.ID]
	switch {
	case (e.Kind == trace.EnvelopeSent || e.Kind == trace.SessionOffer) && m == nil:
		m = &deliveryOutcome{first: e.Clone(), expected: 1}
		if e.Kind == trace.EnvelopeSent && e.Destination == sim.Everyone {
			m.expected = len(f.up) - 1
		}
		f.byID[e.ID] = m
		f.order = append(f.order, m)
		f.expected += m.expected
	case m == nil:
		return
	case e.Kind == trace.SessionDrop:
		m.lastDrop = e.Clone()
	case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.SessionDeliver:
		if m.delivered++; m.delivered == 1 {
			m.arrived, m.fastest = e.T, e.Latency
		}
		m.last = e.T
		m.latency, m.hops = max(m.latency, e.Latency), max(m.hops, len(e.Path)-1, int(e.SegmentHops))
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.Duplicate:
		if e.Destination == e.Node || e.Destination == sim.Everyone {
			m.again++
		}
	case e.Kind == trace.EnvelopeDropped && e.Reason != trace.Duplicate && (e.Reason != trace.NoRoute || m.lastDrop.Seq == 0):
		m.lastDrop = e.Clone()
	}
	m.open += opened(e)
}

// opened returns how many more copies of a message are under way after one of its events.
func opened(e *trace.Event) int {
	switch e.Kind {
	case trace.EnvelopeSent, trace.SessionOffer:
		return max(int(e.Copies), 1) // without a neighbour, the only one is dropped next
	case trace.EnvelopeForwarded:
		if e.Destination == sim.Everyone { // the copy that came has been delivered
			return int(e.Copies)
		}
		return int(e.Copies) - 1
	case trace.EnvelopeTransmitted:
		if e.Copy > 0 { // a duplicate of the wire
			return 1
		}
	case trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.SessionDeliver, trace.SessionDrop:
		return -1
	}
	return 0
}

// lossOf returns why the missing deliveries of a message were lost, as the metrics name it.
func (m *deliveryOutcome) lossOf() trace.LossCause {
	switch {
	case m.lastDrop.Kind == trace.SessionDrop:
		return trace.LostIn(m.lastDrop.Why)
	case m.lastDrop.Seq != 0:
		return trace.LossCause(m.lastDrop.Reason)
	case m.first.Destination == sim.Everyone:
		return trace.Unreached
	}
	return trace.LossCause(trace.Duplicate)
}

func (f *deliveryTracker) undelivered() []*deliveryOutcome {
	var lost []*deliveryOutcome
	for _, m := range f.order {
		if m.delivered < m.expected {
			lost = append(lost, m)
		}
	}
	return lost
}

// only returns the tracker with the messages that are kept.
func (f *deliveryTracker) only(keep func(*deliveryOutcome) bool) *deliveryTracker {
	kept := &deliveryTracker{eventFormatter: f.eventFormatter, byID: f.byID, until: f.until}
	for _, m := range f.order {
		if keep(m) {
			kept.order = append(kept.order, m)
			kept.expected += m.expected
		}
	}
	return kept
}

// leaveOut expects no further deliveries of the messages that are undecided.
func (f *deliveryTracker) leaveOut(undecided func(*deliveryOutcome) bool) {
	var kept []*deliveryOutcome
	for _, m := range f.order {
		if m.delivered < m.expected && undecided(m) {
			f.expected -= m.expected - m.delivered
			m = new(*m) // other trackers share it
			m.expected = m.delivered
		}
		if m.expected > 0 {
			kept = append(kept, m)
		}
	}
	f.order = kept
}

// slowest returns the message with the longest latency, or nil if none arrived.
func (f *deliveryTracker) slowest() *deliveryOutcome {
	var slowest *deliveryOutcome
	for _, m := range f.order {
		if m.delivered > 0 && (slowest == nil || m.latency > slowest.latency) {
			slowest = m
		}
	}
	return slowest
}

// dropGroups counts lost messages by reason, place and fault.
type dropGroups struct {
	total   int
	all     []*dropGroup
	byCause map[string]*dropGroup
}

type dropGroup struct {
	cause   string
	n       int
	example trace.EnvelopeID
}

func newDropGroups() *dropGroups { return &dropGroups{byCause: map[string]*dropGroup{}} }

// add counts a drop.
func (g *dropGroups) add(s *eventFormatter, e *trace.Event) { g.count(s.dropCause(e), 1, e.ID) }

// addLastDrop counts the missing deliveries of a message under its last drop.
func (g *dropGroups) addLastDrop(s *eventFormatter, f *deliveryOutcome) {
	if f.lastDrop.Seq == 0 {
		g.addCause("not forwarded to the node", f)
		return
	}
	g.count(s.dropCause(&f.lastDrop), f.expected-f.delivered, f.lastDrop.ID)
}

func (g *dropGroups) addCause(what string, f *deliveryOutcome) {
	g.count(what, f.expected-f.delivered, f.first.ID)
}

func (g *dropGroups) count(what string, n int, id trace.EnvelopeID) {
	at := g.byCause[what]
	if at == nil {
		at = &dropGroup{cause: what, example: id}
		g.byCause[what] = at
		g.all = append(g.all, at)
	}
	at.n += n
	g.total += n
}

// dropCause describes why and where a copy was dropped. Drops with the same text are
// counted together.
func (s *eventFormatter) dropCause(e *trace.Event) string {
	why := e.Reason.String()
	if e.Kind == trace.SessionDrop {
		why = e.Why + " (session)"
	}
	what := fmt.Sprintf("%s at %s", why, s.location(e))
	var faults []string
	for _, seq := range e.Because {
		if fault, known := s.faults[seq]; known {
			faults = append(faults, fault)
		}
	}
	if len(faults) > 0 {
		what += ", because of " + strings.Join(faults, " and ")
	}
	return what
}

func (g *dropGroups) largest() *dropGroup {
	return slices.MaxFunc(g.all, func(a, b *dropGroup) int { return cmp.Compare(a.n, b.n) })
}

// lines lists the groups, largest first, and sums up all but the first few.
func (g *dropGroups) lines(indent string) []string {
	const most = 6
	sorted := slices.Clone(g.all)
	slices.SortStableFunc(sorted, func(a, b *dropGroup) int { return cmp.Compare(b.n, a.n) })
	var lines []string
	rest := 0
	for i, at := range sorted {
		if i < most {
			lines = append(lines, fmt.Sprintf("%s%d × %s", indent, at.n, at.cause))
		} else {
			rest += at.n
		}
	}
	if rest > 0 {
		lines = append(lines, fmt.Sprintf("%s%d × at %s", indent, rest, plural(len(sorted)-most, "other place", "other places")))
	}
	return lines
}
