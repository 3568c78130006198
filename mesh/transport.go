package mesh

import (
	"meshsim/clock"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/trace"
)

// Transport is a protocol that carries the messages of the others through sessions. Package session implements it.
type Transport interface {
	Protocol
	// Restart discards all sessions. It precedes the input Start, on which other protocols may send.
	Restart(now clock.Time, incarnation uint64)
	// Offer hands a message to the session with its destination.
	Offer(c *Context, ch rtt.Channel, e *Envelope)
	// Stalled reports whether messages are stuck in a channel of the session with a peer.
	Stalled(peer sim.NodeID, ch rtt.Channel) bool
	// Arrival returns the sender of the message that a session is delivering, if any, and the hops of its latest data segment.
	Arrival() (peer sim.NodeID, hops []sim.NodeID, ok bool)
	// State returns the state of the session with a peer, as in SessionStatus.
	State(peer sim.NodeID) string
	// Status lists the sessions, by peer.
	Status() []SessionStatus
}

// Segment is the payload in which a Transport sends.
type Segment interface {
	SealedPayload
	IsSegment()
}

// SessionStatus is the state of a session with a peer, for inspection.
type SessionStatus struct {
	Peer     sim.NodeID
	State    string // idle opening open suspended
	Number   uint64 // shared by both ends, of the current or latest session; 0: there was none
	UnderWay int    // messages sent and not acknowledged
	rtt.Stats
}

// Sessions lists the node's sessions; none if it does not use them.
func (r *Router) Sessions() []SessionStatus {
	if r.sessions == nil {
		return nil
	}
	return r.sessions.Status()
}

// channelOf returns the session channel for a protocol's message type, and whether such
// messages go through sessions.
func channelOf(typ string) (ch rtt.Channel, carried bool) {
	switch {
	case len(typ) < 5:
	case typ[:5] == "FACT_", typ[:4] == "LIP_", typ == typeClaimPending:
		return rtt.Knowledge, true
	case typ[:4] == "HCP_":
		return rtt.Control, true
	}
	return 0, false
}

// stalledDoublings bounds the doublings of a retry timer that only waits for a stalled session.
const stalledDoublings = 2

// sessionStalled reports whether facts or claims are stuck in the session with a peer. The session will
// deliver them, so retries would only displace other messages.
func (c *Context) sessionStalled(peer sim.NodeID) bool {
	return c.router.sessions != nil && c.router.sessions.Stalled(peer, rtt.Knowledge)
}

// SendSegment sends a segment of a Transport in a new envelope, which has the flow of the message inside, if any.
func (c *Context) SendSegment(typ string, p Segment, size int64, to sim.NodeID, message *Envelope) {
	e := c.out.newEnvelope()
	*e = Envelope{Type: typ, Destination: to, Payload: p, Size: size, Hops: e.Hops[:0]}
	if message != nil {
		e.Flow = message.Flow
		e.N = message.N
	}
	c.router.author.issue(e, c.Now)
	c.submit(e)
}

// Dispatch passes a message from a session to the protocol that handles its type, and returns why that refused it, if it did.
func (c *Context) Dispatch(m *Envelope) trace.Reason {
	return c.router.protocols.dispatch(c, m, m.Origin)
}
