// Package sendqueue reconstructs the send queues of sessions from events.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// No event says that a message leaves its queue. It does so with its first segment, which is an
// RTT_DATA envelope that is neither a retransmission nor a further fragment of an earlier message.
package sendqueue

import (
	"container/list"
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/fragment"
	"meshsim/sim"
	"meshsim/trace"
)

// The kinds of Change.
const (
	Offered = "offered"
	Sent    = "sent"
	Dropped = "dropped"
)

// Change is a message that enters or leaves the queue of Node for Peer.
type Change struct {
	Message
	T          clock.Time
	Node, Peer sim.NodeID
	Kind       string
	Event      trace.Kind // of the event that shows the change
	Reason     string     // of a drop

	// Depth counts the waiting messages, including those that wait for room. It is taken after
	// all changes at T, so that a message that is sent or refused at once never counts.
	Depth int64
}

// Wait returns the time since the message was offered.
func (c *Change) Wait() time.Duration { return c.T.Sub(c.offered) }

// Message is a message that was offered to a session.
type Message struct {
	ID   trace.EnvelopeID
	Type string
	Flow trace.Flow
	N    int64

	offered  clock.Time
	channel  int
	segments int64 // not sent yet
	started  bool  // its first segment was sent
}

// channels are in order of priority.
var channels = [...]string{"control", "state", "knowledge"}

// queue holds the messages of one end of a session until their last segment is sent.
type queue struct {
	node, peer  sim.NodeID
	channels    [len(channels)]list.List // of *Message
	byID        map[trace.EnvelopeID]*list.Element
	depth       int64
	retransmits int // segments that were announced, and precede any new one
}

// Tracker is a sink that follows all send queues. It needs the level protocol, from the start of a run.
type Tracker struct {
	// Guessed reports that a segment matched messages in several channels, and was attributed by priority,
	// or that it matched none because the MTU is unknown. Segments identify only application messages.
	Guessed bool

	mtu      int64
	queues   []map[sim.NodeID]*queue // by node and peer
	pending  []Change                // of the latest instant
	onChange func(*Change)
}

// NewTracker returns a tracker that reports changes in order. mtu is that of the sessions, or 0 if they have none.
func NewTracker(nodes int, mtu int64, onChange func(*Change)) *Tracker {
	return &Tracker{mtu: mtu, queues: make([]map[sim.NodeID]*queue, nodes), onChange: onChange}
}

// Emit implements trace.Sink.
func (t *Tracker) Emit(e *trace.Event) {
	if len(t.pending) > 0 && e.T > t.pending[0].T {
		t.Flush()
	}
	switch {
	case e.Node < 0:
	case e.Kind == trace.NodeDown:
		t.onCrash(e)
	case e.Kind == trace.EnvelopeSent && e.Segment() && e.Origin == e.Node:
		t.onSegment(t.queue(e.Node, e.Destination), e)
	case e.Peer < 0:
	case e.Kind == trace.SessionOffer:
		t.onOffer(t.queue(e.Node, e.Peer), e)
	case e.Kind == trace.SessionRetransmit:
		t.queue(e.Node, e.Peer).retransmits++
	case e.Kind == trace.SessionDrop:
		q := t.queue(e.Node, e.Peer)
		if entry := q.byID[e.ID]; entry != nil {
			t.leave(q, q.remove(entry), e, Dropped, e.Why)
		}
	}
}

// Flush reports the changes of the latest instant. Call it after the last event.
func (t *Tracker) Flush() {
	for i := range t.pending {
		c := &t.pending[i]
		c.Depth = t.queue(c.Node, c.Peer).depth
		t.onChange(c)
	}
	t.pending = t.pending[:0]
}

func (t *Tracker) queue(node, peer sim.NodeID) *queue {
	if t.queues[node] == nil {
		t.queues[node] = map[sim.NodeID]*queue{}
	}
	q := t.queues[node][peer]
	if q == nil {
		q = &queue{node: node, peer: peer, byID: map[trace.EnvelopeID]*list.Element{}}
		t.queues[node][peer] = q
	}
	return q
}

func (t *Tracker) onOffer(q *queue, e *trace.Event) {
	channel := slices.Index(channels[:], e.Channel)
	if channel < 0 { // a damaged trace
		return
	}
	m := &Message{ID: e.ID, Type: e.Type, Flow: e.Flow, N: int64(e.N), offered: e.T, channel: channel, segments: t.segments(e)}
	q.byID[m.ID] = q.channels[channel].PushBack(m)
	q.depth++
	t.pending = append(t.pending, Change{Message: *m, T: e.T, Node: q.node, Peer: q.peer, Kind: Offered, Event: e.Kind})
}

// segments returns the number of segments into which session.Sessions cuts an offered message.
func (t *Tracker) segments(e *trace.Event) int64 {
	each := max(1, fragment.Size(e.Type, e.Size, t.mtu))
	return max(1, (e.Size+each-1)/each)
}

func (t *Tracker) onSegment(q *queue, e *trace.Event) {
	if q.retransmits > 0 {
		q.retransmits--
		return
	}
	matched := false
	for i := range q.channels {
		head := q.channels[i].Front()
		if head == nil {
			continue
		}
		m := head.Value.(*Message)
		switch {
		case m.Flow != e.Flow || m.N != int64(e.N):
		case matched:
			t.Guessed = true
		default:
			matched = true
			t.leave(q, m, e, Sent, "")
			m.started = true
			m.segments--
			if m.segments == 0 {
				q.remove(head)
			}
		}
	}
	if !matched && e.Flow.Name == "" {
		t.Guessed = true
	}
}

// onCrash empties a node's queues, for which there are no session_drop events.
func (t *Tracker) onCrash(e *trace.Event) {
	for _, peer := range slices.Sorted(maps.Keys(t.queues[e.Node])) {
		q := t.queues[e.Node][peer]
		for i := range q.channels {
			for q.channels[i].Len() > 0 {
				t.leave(q, q.remove(q.channels[i].Front()), e, Dropped, e.Kind.String())
			}
		}
	}
}

// leave ends the wait of a message, unless an earlier fragment did.
func (t *Tracker) leave(q *queue, m *Message, e *trace.Event, kind, reason string) {
	if !m.started {
		q.depth--
		t.pending = append(t.pending, Change{Message: *m, T: e.T, Node: q.node, Peer: q.peer, Kind: kind, Event: e.Kind, Reason: reason})
	}
}

func (q *queue) remove(entry *list.Element) *Message {
	m := entry.Value.(*Message)
	q.channels[m.channel].Remove(entry)
	delete(q.byID, m.ID)
	return m
}
