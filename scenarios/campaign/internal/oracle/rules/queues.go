package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// queues tracks the messages queued in sessions, and checks when sessions send, close and reopen.
// See docs/protocols.md, "Sessions".
func queues(r *replay) *finding {
	if !r.Scenario.Session.Enabled {
		return nil
	}
	m := &queueModel{replay: r, ends: map[[2]sim.NodeID]*queueEnd{}}
	changes := record.Kinds(trace.NodeDown, trace.NodeUp, trace.Action, trace.TrustUpdated, trace.SessionOpen, trace.SessionClose, trace.HeartbeatTimeout)
	messages := record.Kinds(trace.SessionOffer, trace.SessionOverflow, trace.SessionDrop) | record.RTTMessages | record.Rejections
	if o := r.followHonest(changes|messages, m.take); o != nil {
		return o
	}
	return m.atEnd()
}

// queueEnd is one end of the sessions between two nodes.
type queueEnd struct {
	waiting []waitingMessage // offered but not yet sent, in order
	full    *trace.Event     // the last offer, if the queue was full; nil once the overflow is reported

	open        bool
	suspended   bool // by an operator
	opened      clock.Time
	spoke       clock.Time    // last segment sent
	heard       clock.Time    // last segment that arrived, or when the session opened
	interrupted bool          // the time of the next RTT_OPEN may have changed
	pause       time.Duration // shortest allowed pause before the next RTT_OPEN
}

type waitingMessage struct {
	offer *trace.Event
	id    string
}

type queueModel struct {
	*replay
	ends map[[2]sim.NodeID]*queueEnd // by node and peer
}

func (m *queueModel) end(node, peer sim.NodeID) *queueEnd {
	q := m.ends[pair{node, peer}]
	if q == nil {
		q = &queueEnd{interrupted: true}
		m.ends[pair{node, peer}] = q
	}
	return q
}

func (m *queueModel) take(e *trace.Event) *finding {
	switch e.Kind {
	case trace.NodeDown, trace.NodeUp:
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			delete(m.ends, [2]sim.NodeID{e.Node, peer})
		}
	case trace.Action:
		if e.Peer >= 0 {
			q := m.end(e.Node, e.Peer)
			if e.What == "reconnect" && q.suspended && !m.Causes(e, trace.EnvelopeSent) {
				return object(e, "%s is told to reconnect with %s, but sends no RTT_OPEN", m.Name(e.Node), m.Name(e.Peer))
			}
			q.interrupted, q.suspended = true, e.What == "disconnect" && q.open && m.Steady(e.Node)
		}
	case trace.TrustUpdated:
		m.end(e.Node, e.Peer).suspended = false // blocking ends the suspended session
		if m.end(e.Node, e.Peer).open && trust.Level(e.To) == trust.Blocked && !m.closesNow(e) {
			return object(e, "%s blocks %s, but their session stays open", m.Name(e.Node), m.Name(e.Peer))
		}
	case trace.SessionOffer:
		return m.offers(e, m.end(e.Node, e.Peer))
	case trace.SessionOverflow:
		return m.overflows(e, m.end(e.Node, e.Peer))
	case trace.SessionDrop:
		return m.drops(e, m.end(e.Node, e.Peer))
	case trace.SessionOpen, trace.SessionClose, trace.HeartbeatTimeout:
		return m.changes(e, m.end(e.Node, e.Peer))
	case trace.EnvelopeSent:
		if record.IsSegment(e) {
			return m.speaks(e, m.end(e.Node, e.Destination))
		}
	case trace.EnvelopeDelivered:
		if record.IsSegment(e) {
			q := m.end(e.Node, e.Origin)
			if q.interrupted = true; e.Type != "RTT_CLOSE" {
				q.heard = e.T
			}
		}
	case trace.EnvelopeDropped:
		if record.IsSegment(e) && e.Layer == trace.Node && e.Reason.ByHandler() {
			q := m.end(e.Node, e.Origin)
			q.interrupted = true
			if e.Reason == trace.Replay {
				q.heard = e.T
			}
		}
	}
	return nil
}

// closesNow reports whether the session between an event's node and peer closes in the same instant.
func (m *queueModel) closesNow(e *trace.Event) bool {
	for i := int(e.Seq); i < len(m.Events) && m.Events[i].T == e.T; i++ {
		if next := &m.Events[i]; next.Kind == trace.SessionClose && next.Node == e.Node && next.Peer == e.Peer {
			return true
		}
	}
	return false
}

// offers records a message, and checks that any overflow by the previous one was reported.
func (m *queueModel) offers(e *trace.Event, q *queueEnd) *finding {
	limit := int(m.Scenario.Session.MaxQueue)
	if q.full != nil && len(q.waiting) > limit { // otherwise the session ended and dropped its queue
		return object(q.full, "%s offers a message to its session with %s, which already holds %d, but the queue does not overflow", m.Name(e.Node), m.Name(e.Peer), len(q.waiting)-1)
	}
	if q.full = nil; len(q.waiting) >= limit {
		q.full = e
	}
	q.waiting = append(q.waiting, waitingMessage{e, e.ID.String()})
	return nil
}

// overflows checks that the queue is full when it overflows.
func (m *queueModel) overflows(e *trace.Event, q *queueEnd) *finding {
	if q.full = nil; len(q.waiting) < int(m.Scenario.Session.MaxQueue) {
		return object(e, "the session of %s with %s overflows with %d messages", m.Name(e.Node), m.Name(e.Peer), len(q.waiting))
	}
	return nil
}

// drops checks which message is dropped, and when.
func (m *queueModel) drops(e *trace.Event, q *queueEnd) *finding {
	i := slices.IndexFunc(q.waiting, func(w waitingMessage) bool { return w.offer.ID == e.ID })
	if i < 0 {
		return nil
	}
	offer, older := q.waiting[i].offer, i
	q.waiting = slices.Delete(q.waiting, i, i+1)
	switch waited := e.T.Sub(offer.T); {
	case e.Why == "blocked":
		q.full = nil
	case e.Why == "drop_oldest" && older > 0:
		return object(e, "the session of %s with %s drops a message as the oldest, but %d are older", m.Name(e.Node), m.Name(e.Peer), older)
	case e.Why == "timeout" && waited != m.Scenario.Session.BlockTimeout && m.Steady(e.Node):
		return object(e, "an offer to the session of %s with %s fails after %v; expected: %v", m.Name(e.Node), m.Name(e.Peer), waited, m.Scenario.Session.BlockTimeout)
	}
	return nil
}

// changes checks that a session may open, and that it times out after exactly the configured silence.
func (m *queueModel) changes(e *trace.Event, q *queueEnd) *finding {
	q.interrupted = true
	switch e.Kind {
	case trace.SessionOpen:
		if q.suspended {
			return object(e, "%s opens its session with %s, which an operator has disconnected", m.Name(e.Node), m.Name(e.Peer))
		}
		if q.open {
			return object(e, "%s opens its session with %s, which is already open", m.Name(e.Node), m.Name(e.Peer))
		}
		q.open, q.opened, q.heard = true, e.T, e.T
	case trace.SessionClose:
		q.open = false
	case trace.HeartbeatTimeout:
		if silence := e.T.Sub(q.heard); silence != m.Scenario.Session.HeartbeatTimeout && m.Steady(e.Node) {
			return object(e, "%s times out its session with %s after %v of silence; expected: %v", m.Name(e.Node), m.Name(e.Peer), silence, m.Scenario.Session.HeartbeatTimeout)
		}
	}
	return nil
}

// speaks checks the time since the last segment, and dequeues the message that a segment carries.
func (m *queueModel) speaks(e *trace.Event, q *queueEnd) *finding {
	s := &m.Scenario.Session
	since := e.T.Sub(q.spoke)
	defer func() { q.spoke = e.T }()
	if !m.Steady(e.Node) {
		since = s.Heartbeat
	}
	switch {
	case q.open && q.opened <= q.spoke && since > s.Heartbeat:
		return object(e, "%s is silent for %v in its session with %s; expected: at most %v", m.Name(e.Node), since, m.Name(e.Destination), s.Heartbeat)
	case e.Type == "RTT_HEARTBEAT" && since < s.Heartbeat:
		return object(e, "%s sends %s a heartbeat %v after another segment; expected: after %v", m.Name(e.Node), m.Name(e.Destination), since, s.Heartbeat)
	case e.Type == "RTT_CLOSE":
		q.interrupted = true
	case e.Type == "RTT_OPEN":
		return m.reopens(e, q, since)
	case !q.open:
		return object(e, "%s sends %s to %s, but their session is not open", m.Name(e.Node), e.Type, m.Name(e.Destination))
	case e.Type == "RTT_DATA":
		return m.sendsNext(e, q)
	}
	return nil
}

// reopens checks the backoff between two attempts to open a session. It starts at reconnect_min and
// doubles up to reconnect_max.
func (m *queueModel) reopens(e *trace.Event, q *queueEnd, since time.Duration) *finding {
	if q.interrupted || !m.Steady(e.Node) {
		q.interrupted, q.pause = false, 0
		return nil
	}
	s := &m.Scenario.Session
	for pause := s.ReconnectMin; ; pause *= 2 {
		pause = min(pause, s.ReconnectMax)
		jitter := jitterOf(pause, s.Jitter)
		if since >= pause-jitter && since <= pause+jitter && pause >= q.pause {
			q.pause = min(2*pause, s.ReconnectMax)
			return nil
		}
		if pause == s.ReconnectMax {
			return object(e, "%s tries to open its session with %s again after %v; expected: %v ± %v", m.Name(e.Node), m.Name(e.Destination), since, max(q.pause, s.ReconnectMin), jitter)
		}
	}
}

// sendsNext checks that the messages of a channel leave the queue in order.
func (m *queueModel) sendsNext(e *trace.Event, q *queueEnd) *finding {
	g := m.segment(e)
	if g == nil || g.Retry > 0 {
		return nil
	}
	i := slices.IndexFunc(q.waiting, func(w waitingMessage) bool { return w.id == g.Message })
	if i < 0 {
		return object(e, "%s sends %s a message that is not queued in their session", m.Name(e.Node), m.Name(e.Destination))
	}
	channel := q.waiting[i].offer.Channel
	if j := slices.IndexFunc(q.waiting, func(w waitingMessage) bool { return w.offer.Channel == channel }); j >= 0 && j < i {
		return object(e, "%s sends %s a message on channel %s before one that was offered earlier", m.Name(e.Node), m.Name(e.Destination), channel)
	}
	q.waiting = slices.Delete(q.waiting, i, i+1)
	return nil
}

// atEnd checks that no session is still open after its peer has been silent for too long.
func (m *queueModel) atEnd() *finding {
	if len(m.Events) == 0 {
		return nil
	}
	end := clock.Time(m.Scenario.Duration)
	for node := range sim.NodeID(len(m.Mesh.Nodes)) {
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			q := m.ends[[2]sim.NodeID{node, peer}]
			if q != nil && q.open && end.Sub(q.heard) > m.Scenario.Session.HeartbeatTimeout && m.Steady(node) {
				return object(&m.Events[len(m.Events)-1], "the session of %s with %s is still open after %v of silence", m.Name(node), m.Name(peer), end.Sub(q.heard))
			}
		}
	}
	return nil
}
