// Package delivery works out from a run's events what became of each application message.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Exports, report pages and explanations all use its Tracker. observe.Metrics counts the same
// things on the fast path, without a record of each message; it is the reference, and the
// tests here compare the two.
package delivery

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/fragment"
	"meshsim/sim"
	"meshsim/trace"
)

// Hooks are the functions that a Tracker calls. Any of them may be nil.
type Hooks[T any] struct {
	OnSent      func(*Message[T], *trace.Event)
	OnDelivered func(*Message[T], *trace.Event) // for the first arrival at each receiver
	OnEvent     func(*Message[T], *trace.Event) // for every event of a message, after the hooks above
	OnEnded     func(*Message[T])               // once, when the tracker forgets the message
}

// Tracker is a sink that follows application messages. Each carries a T for its user.
type Tracker[T any] struct {
	hooks     Hooks[T]
	running   nodeSet
	known     map[trace.EnvelopeID]*Message[T]
	inSession []map[trace.EnvelopeID]*Message[T] // by origin, and also by receiver once a segment has arrived
	awaited   fragment.Awaited[segmentName, *Message[T]]
	retired   []*Message[T]                   // messages whose copies had all ended, oldest first
	postponed map[trace.EnvelopeID]clock.Time // when the messages that wait at paused senders were due
	remember  int
	submitted int
}

// segmentName is what the events of a message and of its segments have in common.
type segmentName struct {
	flow     trace.Flow
	n        int64
	from, to sim.NodeID
}

func (m *Message[T]) segmentName() segmentName {
	return segmentName{m.Flow, m.N, m.Origin, m.Destination}
}

// NewTracker returns a tracker for a mesh of that many nodes. It remembers the latest
// messages without a copy under way, up to the given number, because they can still arrive:
// a broadcast travels on after a delivery, and an adversary may replay an old message.
func NewTracker[T any](nodes, remember int, hooks Hooks[T]) *Tracker[T] {
	return &Tracker[T]{
		hooks: hooks, running: make(nodeSet, nodes/64+1), known: map[trace.EnvelopeID]*Message[T]{},
		inSession: make([]map[trace.EnvelopeID]*Message[T], nodes), remember: remember,
		postponed: map[trace.EnvelopeID]clock.Time{}, awaited: fragment.Awaited[segmentName, *Message[T]]{},
	}
}

// Emit implements trace.Sink.
func (t *Tracker[T]) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.NodeUp:
		t.running.add(e.Node)
	case e.Kind == trace.NodeDown:
		t.running.remove(e.Node)
		for _, m := range inOrder(t.inSession[e.Node]) {
			cause := trace.SessionEnd
			if m.Origin == e.Node {
				cause = trace.LossCause(trace.NodeIsDown)
			}
			m.giveUp(e, cause)
			t.update(m, e)
		}
	case e.Kind == trace.EnvelopeDelivered && e.Segment():
		if m, ok := t.awaited.Arrive(segmentName{e.Flow, e.N, e.Origin, e.Node}); ok {
			t.hold(e.Node, m)
		}
	case e.AwaitsSender():
		t.postponed[e.ID] = e.T
	case e.Kind == trace.MessageUnsent:
		delete(t.postponed, e.ID)
	case e.Kind == trace.DeliveryMissed:
		if m := t.known[e.ID]; m != nil {
			m.noteMiss(e)
		}
	case e.Kind != trace.StorePut && e.Kind != trace.RadioFrame && (e.Flow.Name == "" || !e.Kind.OfMessage() || e.Segment()): // sessions report the messages in their segments
	default:
		if m := t.known[e.ID]; m != nil {
			if m.follow(e) && t.hooks.OnDelivered != nil {
				t.hooks.OnDelivered(m, e)
			}
			t.update(m, e)
		} else if e.Kind == trace.EnvelopeSent || e.Kind == trace.SessionOffer {
			t.update(t.submit(e), e)
		}
	}
}

// ReadsAnnotations implements trace.AnnotatedSink. A sink that feeds a tracker must implement it too.
func (t *Tracker[T]) ReadsAnnotations() {}

// submit begins to follow a message.
func (t *Tracker[T]) submit(e *trace.Event) *Message[T] {
	m := &Message[T]{
		ID: e.ID, Type: e.Type, Flow: e.Flow, N: e.N, Size: e.Size, Origin: e.Node, Destination: e.Destination, Sent: e.T,
		Expected: 1, Copies: max(int64(e.Copies), 1), order: t.submitted, // without a neighbour, one copy is made and dropped
	}
	if due, waited := t.postponed[e.ID]; waited {
		m.Sent = due
		delete(t.postponed, e.ID)
	}
	if e.Kind == trace.SessionOffer {
		m.InSession, m.Carried, m.Destination = true, e.IsCarried(), e.Peer
		t.hold(m.Origin, m)
		t.awaited.Add(m.segmentName(), m)
	}
	if m.Destination == sim.Everyone {
		m.awaited, m.reached = slices.Clone(t.running), make(nodeSet, len(t.running))
		m.awaited.remove(m.Origin)
		m.Expected = m.awaited.size()
	}
	t.submitted++
	t.known[m.ID] = m
	if t.hooks.OnSent != nil {
		t.hooks.OnSent(m, e)
	}
	return m
}

// hold records that a message in a session is lost if the node crashes.
func (t *Tracker[T]) hold(node sim.NodeID, m *Message[T]) {
	if t.inSession[node] == nil {
		t.inSession[node] = map[trace.EnvelopeID]*Message[T]{}
	}
	t.inSession[node][m.ID] = m
}

// update reports an event of a message, and retires the message if no copy of it is left.
func (t *Tracker[T]) update(m *Message[T], e *trace.Event) {
	if t.hooks.OnEvent != nil {
		t.hooks.OnEvent(m, e)
	}
	if m.Open() || m.retired {
		return
	}
	if m.InSession {
		delete(t.inSession[m.Origin], m.ID)
		if m.Destination != sim.Everyone {
			delete(t.inSession[m.Destination], m.ID)
		}
		t.awaited.Remove(m.segmentName(), m)
	}
	m.retired = true
	if t.retired = append(t.retired, m); len(t.retired) <= t.remember {
		return
	}
	oldest := t.retired[0]
	t.retired, oldest.retired = t.retired[1:], false
	if !oldest.Open() {
		t.forget(oldest)
	}
}

func (t *Tracker[T]) forget(m *Message[T]) {
	delete(t.known, m.ID)
	if t.hooks.OnEnded != nil {
		t.hooks.OnEnded(m)
	}
}

// Finish ends all remaining messages in order of submission. No event may follow.
func (t *Tracker[T]) Finish() {
	for _, m := range inOrder(t.known) {
		t.forget(m)
	}
}

func inOrder[T any](messages map[trace.EnvelopeID]*Message[T]) []*Message[T] {
	return slices.SortedFunc(maps.Values(messages), func(a, b *Message[T]) int { return cmp.Compare(a.order, b.order) })
}

// Hops returns the number of links that the message of a delivery event crossed.
func Hops(e *trace.Event) int64 {
	if e.Kind == trace.SessionDeliver {
		return e.SegmentHops
	}
	return int64(max(len(e.Path)-1, 0))
}
