package report

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"meshsim/sim"
	"meshsim/trace"
)

// messages follows each message of the application until nothing more can become of
// it. It counts like the traffic metrics of the result document, so that both agree.
type messages struct {
	axis     axis
	from, to time.Duration // window of what is measured
	nodes    *nodes
	up       []bool

	open  map[trace.EnvelopeID]*message
	ended []trace.EnvelopeID // of those in open without a copy under way, oldest first

	flows map[string]*flow
	order []*flow // as they first sent
	pairs []reach // by sender, then receiver; nil: too many

	tally
	lost      map[string]int64 // by cause
	latency   trace.Histogram
	latencies []trace.Histogram // by the step of sending
}

// message is one that is not everywhere yet.
type message struct {
	flow     *flow
	sent     time.Duration
	origin   sim.NodeID
	copies   int32 // under way; 1 while a session holds it, whatever becomes of its segments
	due, got int32
	measured bool
	session  bool
	why      string
	there    nodeSet // of a broadcast, who has it; nil: it is for one node
}

// nodeSet is a bit for each node.
type nodeSet []uint64

// add reports whether the node is new to the set.
func (s nodeSet) add(n sim.NodeID) bool {
	word, bit := &s[n/64], uint64(1)<<(n%64)
	isNew := *word&bit == 0
	*word |= bit
	return isNew
}

// flow is the messages of one traffic entry.
type flow struct {
	name     string
	due, got series
	measured tally
	slowest  time.Duration
	latency  trace.Histogram
}

// tally counts the deliveries of measured messages.
type tally struct {
	due, got  int64
	undecided int64 // under way at the end, for no longer than the slowest of their flow took
}

func (t tally) decided() int64 { return t.due - t.undecided }

// reach is how many messages one node sent to another, and how many arrived.
type reach struct{ due, got int32 }

// remembered is how many messages without any copy under way are kept: a node may go on
// with a broadcast that ended there, and a copy that somebody kept may still arrive.
const remembered = 1 << 13

func newMessages(a axis, m Mesh, n *nodes) messages {
	out := messages{
		axis: a, from: m.From, to: m.To, nodes: n, up: make([]bool, len(m.Names)), open: map[trace.EnvelopeID]*message{},
		flows: map[string]*flow{}, lost: map[string]int64{}, latencies: make([]trace.Histogram, a.n),
	}
	if len(m.Names) <= mostMatrix {
		out.pairs = make([]reach, len(m.Names)*len(m.Names))
	}
	return out
}

func (m *messages) emit(e *trace.Event) {
	switch e.Kind {
	case trace.NodeUp:
		m.up[e.Node] = true
	case trace.NodeDown:
		m.up[e.Node] = false
		m.crashed(e.Node)
	}
	if e.Flow.Name == "" || e.Segment() {
		return
	}
	switch e.Kind {
	case trace.EnvelopeSent:
		m.submitted(e, e.Destination, max(1, e.Copies))
	case trace.SessionOffer:
		m.submitted(e, e.Peer, 1)
	case trace.EnvelopeTransmitted, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped:
		if one := m.open[e.ID]; one != nil {
			m.copied(e, one)
		}
	case trace.SessionDeliver:
		if one := m.open[e.ID]; one != nil {
			m.arrived(e, one)
			delete(m.open, e.ID)
		}
	case trace.SessionDrop:
		if one := m.open[e.ID]; one != nil {
			m.leaves(e.ID, one, "session "+e.Why)
		}
	}
}

// submitted begins a message with its copies; to is whom it is for.
func (m *messages) submitted(e *trace.Event, to sim.NodeID, copies int32) {
	one := &message{flow: m.flowOf(e.Flow), sent: time.Duration(e.T), origin: e.Node, copies: copies, due: 1, session: e.Kind == trace.SessionOffer, measured: time.Duration(e.T) >= m.from && time.Duration(e.T) <= m.to}
	if to == sim.Everyone {
		one.due, one.there = 0, make(nodeSet, len(m.up)/64+1)
		for i, up := range m.up {
			if up && sim.NodeID(i) != e.Node {
				one.due++
			}
		}
	} else if m.pairs != nil {
		m.pairs[int(e.Node)*len(m.up)+int(to)].due++
	}
	m.open[e.ID] = one
	one.flow.due[m.axis.at(e.T)] += one.due
	m.nodes.all[e.Node].sent++
	if one.measured {
		m.due += int64(one.due)
		one.flow.measured.due += int64(one.due)
	}
}

// flowOf finds the traffic entry. All rows of flow files are one.
func (m *messages) flowOf(f trace.Flow) *flow {
	name := f.Name
	if f.IsRow {
		name = "flow file"
	}
	found := m.flows[name]
	if found == nil {
		found = &flow{name: name, due: make(series, m.axis.n), got: make(series, m.axis.n)}
		m.flows[name] = found
		m.order = append(m.order, found)
	}
	return found
}

// copied follows a copy. As in the ledger of the run, what goes on to k neighbours is k
// copies, and a broadcast's copy ends where it is delivered before it goes on.
func (m *messages) copied(e *trace.Event, one *message) {
	switch e.Kind {
	case trace.EnvelopeTransmitted:
		if e.Copy != 0 {
			one.copies++
		}
		return
	case trace.EnvelopeForwarded:
		one.copies += e.Copies
		if !e.Injected && e.Destination != sim.Everyone {
			one.copies--
		}
	case trace.EnvelopeDelivered:
		one.copies--
		m.delivered(e, one)
	case trace.EnvelopeDropped:
		one.copies--
		if e.Reason != trace.Duplicate && (e.Reason != trace.NoRoute || one.why == "") {
			one.why = e.Reason.String()
		}
	}
	if one.copies <= 0 {
		m.end(e.ID, one)
	}
}

// end notes that no copy of a message is under way.
func (m *messages) end(id trace.EnvelopeID, one *message) {
	if one.there == nil && one.got >= one.due {
		delete(m.open, id)
		return
	}
	if m.ended = append(m.ended, id); len(m.ended) < 2*remembered {
		return
	}
	for _, other := range m.ended[:remembered] {
		if old := m.open[other]; old != nil && old.copies <= 0 && old != one { // it may go on with the next event
			if old.measured && old.due > old.got {
				m.lost[old.cause()] += int64(old.due - old.got)
			}
			delete(m.open, other)
		}
	}
	m.ended = append(m.ended[:0], m.ended[remembered:]...)
}

// delivered counts the first copy that each destination takes.
func (m *messages) delivered(e *trace.Event, one *message) {
	if one.there != nil {
		if e.Node == one.origin || !one.there.add(e.Node) {
			return
		}
	} else if one.got > 0 {
		return
	}
	m.arrived(e, one)
}

func (m *messages) arrived(e *trace.Event, one *message) {
	one.got++
	sent := m.axis.at(e.T.Add(-e.Latency))
	one.flow.got[sent]++
	m.latencies[sent].Add(int64(e.Latency))
	m.nodes.received(e.Node, one.origin, m.axis.at(e.T))
	if one.there == nil && m.pairs != nil {
		m.pairs[int(one.origin)*len(m.up)+int(e.Node)].got++
	}
	if one.measured {
		m.got++
		one.flow.measured.got++
		one.flow.slowest = max(one.flow.slowest, e.Latency)
		m.latency.Add(int64(e.Latency))
		one.flow.latency.Add(int64(e.Latency))
	}
}

// crashed ends what the sessions of a node held.
func (m *messages) crashed(node sim.NodeID) {
	var held []trace.EnvelopeID
	for id, one := range m.open {
		if one.session && one.copies > 0 && one.origin == node {
			held = append(held, id)
		}
	}
	slices.SortFunc(held, func(a, b trace.EnvelopeID) int { return bytes.Compare(a[:], b[:]) })
	for _, id := range held {
		m.leaves(id, m.open[id], "session crash")
	}
}

// leaves ends a message that its session gives up. What it has sent may still arrive.
func (m *messages) leaves(id trace.EnvelopeID, one *message, why string) {
	one.copies, one.why = 0, why
	m.end(id, one)
}

func (m *message) cause() string {
	if m.there != nil {
		return "missed"
	}
	return cmp.Or(m.why, trace.Duplicate.String())
}

// finish counts the undecided messages at the end of the run.
func (m *messages) finish(end time.Duration) {
	m.undecided = 0
	for _, f := range m.order {
		f.measured.undecided = 0
	}
	for _, one := range m.open {
		if f := one.flow; one.measured && one.copies > 0 && one.due > one.got && f.measured.got > 0 && end-one.sent <= f.slowest {
			m.undecided += int64(one.due - one.got)
			f.measured.undecided += int64(one.due - one.got)
		}
	}
}

// fate is what became of the measured messages that did not arrive: lost by cause, and
// still under way.
func (m *messages) fate() (lost map[string]int64, underWay int64) {
	lost = map[string]int64{}
	for why, n := range m.lost {
		lost[why] = n
	}
	for _, one := range m.open {
		switch {
		case !one.measured || one.due <= one.got:
		case one.copies > 0:
			underWay += int64(one.due - one.got)
		default:
			lost[one.cause()] += int64(one.due - one.got)
		}
	}
	return lost, underWay
}
