package explain

import (
	"strings"

	"meshsim/clock"
	"meshsim/trace"
)

// SessionsStats is what transport sessions do in a phase, each end counted separately.
// Messages are those of applications.
type SessionsStats struct {
	Opened   int64 // sessions opened, reopened ones included
	Reopened int64
	Closed   []Count // by reason
	Silent   int64   // times that a peer was silent for too long

	Offered          int64 // messages
	Full             int64 // times that a queue was full
	FullFrom, FullTo clock.Time
	Policy           string // what a full queue does

	Most   int64      // largest number of messages in sessions at once: offered, and neither read nor dropped
	MostAt clock.Time // when that was first reached

	Read             int64 // messages that receivers read
	Bytes            int64 // of the messages read
	ReadFrom, ReadTo clock.Time
	Dropped          []Count // messages offered in the phase, by reason

	Segments    []Count // lost on the way, by reason
	Refused     []Count // segments that arrived, by why they were refused: replayed, or of an old session
	Retransmits int64
}

// Goodput is the rate at which receivers read, between the first message and the last,
// in bit/s; 0 for fewer than two messages.
func (t *SessionsStats) Goodput() int64 {
	if span := t.ReadTo.Sub(t.ReadFrom); span > 0 {
		return int64(float64(8*t.Bytes) / span.Seconds())
	}
	return 0
}

// ofSession reports whether an envelope is a segment of a session.
func ofSession(e *trace.Event) bool { return e.Kind.OfEnvelope() && strings.HasPrefix(e.Type, "RTT_") }

// countSession counts events of sessions.
func (c *phaseBuilder) countSession(e *trace.Event) {
	t := &c.Sessions
	switch e.Kind {
	case trace.SessionOpen:
		t.Opened++
		if e.Reconnects > 0 {
			t.Reopened++
		}
	case trace.SessionClose:
		t.Closed = increment(t.Closed, e.Why)
	case trace.HeartbeatTimeout:
		t.Silent++
	case trace.SessionRetransmit:
		t.Retransmits++
	case trace.SessionOverflow:
		if t.Full++; t.Full == 1 {
			t.FullFrom = e.T
		}
		t.FullTo, t.Policy = e.T, e.Policy
	case trace.EnvelopeDropped:
		switch {
		case !ofSession(e) || e.Reason == trace.Duplicate:
		case e.Reason.ByHandler():
			c.refused[e.Reason]++
		default:
			c.segments[e.Reason]++
		}
	}
}

// countSessionMessage counts an event of an application message in a session.
func (n *phaseCollector) countSessionMessage(m *phaseMessage, e *trace.Event) {
	t := &n.current().Sessions
	if m.Data.held && m.InFlight() == 0 {
		m.Data.held = false
		n.held--
	}
	switch e.Kind {
	case trace.SessionOffer:
		t.Offered++
		m.Data.held = true
		if n.held++; n.held > t.Most {
			t.Most, t.MostAt = n.held, e.T
		}
	case trace.SessionDrop:
		sent := &m.Data.phase.Sessions
		sent.Dropped = increment(sent.Dropped, e.Why)
	case trace.SessionDeliver:
		if t.Read++; t.Read == 1 {
			t.ReadFrom = e.T
		}
		t.ReadTo = e.T
		t.Bytes += e.Size
	}
}
