package export

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// message is what became of a message of the application.
type message struct {
	id                  trace.EnvelopeID
	typ, class          string
	flow                trace.Flow
	n                   int64
	origin, destination string
	size                int64
	sent, delivered     clock.Time
	arrived             bool
	hops                int64
	reason              string // why its last copy was dropped

	from      sim.NodeID
	order     int    // among all messages
	inSession bool   // it has no copies: its session has it, or no longer
	counted   bool   // the trace has all of its events
	chosen    bool   // an event of it is in the cut
	created   int64  // copies
	ended     int64  // copies that were delivered or dropped
	taken     uint64 // the copy of a broadcast that was taken last and has not gone on
	waits     bool   // in the list of those that have ended
}

// open reports whether something of the message is still on its way.
func (m *message) open() bool { return m.created > m.ended }

func (m *message) arrive(t clock.Time, hops int64) {
	if !m.arrived {
		m.arrived, m.delivered, m.hops = true, t, hops
	}
}

// mostEnded is how many messages are remembered of which no copy is left: a broadcast
// goes on after its delivery, and an adversary may send an old one again.
const mostEnded = 1 << 16

// follower follows the messages of the application, and hands each over when it has
// ended, or when the run has. Who is still there at the end comes in order of submission.
type follower struct {
	names   []string
	classes map[trace.Flow]string
	cut     *chosen
	counted bool
	known   map[trace.EnvelopeID]*message
	ended   []*message // oldest first
	count   int
	done    func(*message)
}

func newFollower(r *Run, done func(*message)) *follower {
	f := &follower{
		names: r.Header.Names, classes: map[trace.Flow]string{}, cut: r.chosen, counted: r.Header.Complete(),
		known: map[trace.EnvelopeID]*message{}, done: done,
	}
	for _, c := range r.Classes {
		f.classes[c.Flow] = c.Class
	}
	return f
}

func (f *follower) Emit(e *trace.Event) {
	if e.Kind == trace.NodeDown {
		f.lose(e)
		return
	}
	if !e.Kind.OfMessage() || e.Segment() {
		return
	}
	m := f.known[e.ID]
	if m == nil {
		if e.Flow.Name == "" || e.Kind != trace.EnvelopeSent && e.Kind != trace.SessionOffer {
			return
		}
		m = f.begin(e)
	}
	m.chosen = m.chosen || f.cut.has(e)
	m.follow(e)
	f.settle(m)
}

// begin notes a message that was submitted.
func (f *follower) begin(e *trace.Event) *message {
	m := &message{
		id: e.ID, typ: e.Type, class: f.classes[e.Flow], flow: e.Flow, n: e.N, origin: nameOf(f.names, e.Node), size: e.Size, sent: e.T,
		from: e.Node, order: f.count, inSession: e.Kind == trace.SessionOffer, counted: f.counted,
	}
	f.count++
	m.destination = nameOf(f.names, e.Peer) // of a session, the other end
	if !m.inSession {
		m.destination = nameOf(f.names, e.Destination)
	}
	f.known[e.ID] = m
	return m
}

// follow counts the copies of a message, as the accounts of a run do.
func (m *message) follow(e *trace.Event) {
	switch e.Kind {
	case trace.SessionOffer:
		m.created = 1
	case trace.SessionDeliver:
		m.ended = 1
		m.arrive(e.T, e.SegmentHops)
	case trace.SessionDrop:
		m.ended, m.reason = 1, trace.LostIn(e.Why).String()
	case trace.EnvelopeSent:
		m.created = max(int64(e.Copies), 1)
	case trace.EnvelopeTransmitted:
		if e.Copy != 0 {
			m.created++
		}
	case trace.EnvelopeForwarded:
		m.created += int64(e.Copies)
		if !e.Injected && (m.taken == 0 || m.taken != copyOf(e)) {
			m.created-- // the copy that it came as
		}
		m.taken = 0
	case trace.EnvelopeDelivered:
		m.ended++
		m.taken = copyOf(e)
		if e.Node == e.Destination || e.Destination == sim.Everyone && e.Node != e.Origin {
			m.arrive(e.T, int64(max(len(e.Path)-1, 0)))
		}
	case trace.EnvelopeDropped:
		m.ended++
		m.reason = e.Reason.String()
		if e.Reason.ByHandler() {
			m.taken = copyOf(e)
		}
	}
}

// copyOf tells the copies of a broadcast apart; a unicast goes nowhere from where it was
// taken.
func copyOf(e *trace.Event) uint64 {
	if e.Destination != sim.Everyone {
		return 0
	}
	return trace.CopyHash(e.ID, e.Path, e.Copy)
}

// settle puts a message among the ended ones if it has, and hands the oldest of them over
// when there are too many.
func (f *follower) settle(m *message) {
	if m.open() || m.waits {
		return
	}
	m.waits = true
	f.ended = append(f.ended, m)
	if len(f.ended) <= mostEnded {
		return
	}
	oldest := f.ended[0]
	f.ended = f.ended[1:]
	if oldest.waits = false; !oldest.open() {
		f.end(oldest)
	}
}

func (f *follower) end(m *message) {
	delete(f.known, m.id)
	if m.chosen {
		f.done(m)
	}
}

// lose ends the messages that the sessions of a node held when it went down.
func (f *follower) lose(e *trace.Event) {
	for _, m := range f.inOrder() {
		if m.inSession && m.from == e.Node && m.open() {
			m.ended, m.reason = 1, trace.LostInSession
			f.settle(m)
		}
	}
}

func (f *follower) inOrder() []*message {
	return slices.SortedFunc(maps.Values(f.known), func(a, b *message) int { return cmp.Compare(a.order, b.order) })
}

func (f *follower) finish() {
	for _, m := range f.inOrder() {
		f.end(m)
	}
}
