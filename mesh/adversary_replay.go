package mesh

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh/internal/recent"
	"meshsim/sim"
)

// Replayer is a node that repeats the messages of others. It puts each validly signed
// CIP message and each session segment that it sees into a new envelope, and sends that
// to the original receiver. Otherwise it is honest.
//
// No evidence exposes it: the CIP message is refused as a replay of its author, and the
// segment because the receiver has no such session with the replayer.
//
// It does not repeat what was sent to itself, and repeats each message once: otherwise
// two replayers would go on for ever.
type Replayer struct {
	adversary
	seenIDs  recent.Set // ids of messages captured so far
	captured []capturedMessage
}

// capturedMessage is a message that waits to be repeated.
type capturedMessage struct {
	typ     string
	payload SealedPayload
	to      sim.NodeID
}

const (
	replayDelay = time.Second // from seeing a message to repeating it; well within any usual window
	maxCaptured = 1024        // messages that wait; further ones are not repeated
)

// NewReplayer makes a node repeat the messages of others.
func NewReplayer(r *Router, when Span) *Replayer {
	return &Replayer{adversary: newAdversary(r, when)}
}

// Step implements Node.
func (a *Replayer) Step(now clock.Time, in *Input, out *Outbox) {
	switch {
	case a.ownsTimer(in):
		a.replay(now, out)
		return
	case in.Kind == Start:
		a.captured = a.captured[:0] // the timers are gone
	case in.Kind == Arrive:
		a.capture(now, in.Envelope, out)
	}
	a.inner.Step(now, in, out)
}

// capture stores a message to be repeated, unless it is the node's own or known
// already.
func (a *Replayer) capture(now clock.Time, e *Envelope, out *Outbox) {
	var msg capturedMessage
	var from sim.NodeID
	var id token
	switch m := e.Payload.(type) {
	case *cipMessage:
		msg, from, id = capturedMessage{m.typ, m, m.receiver}, m.sender, m.id
	case Segment:
		msg, from, id = capturedMessage{e.Type, m, e.Destination}, e.Origin, token(e.ID)
	default:
		return
	}
	isOwn := msg.to == a.self || from == a.self
	mayCapture := a.active(now) && len(a.captured) < maxCaptured
	if isOwn || !mayCapture || a.seenIDs.Has(id) {
		return
	}
	a.seenIDs.Add(id)
	a.captured = append(a.captured, msg)
	out.Wake(replayDelay, a.tag)
}

// replay sends the oldest captured message. Each one has its own timer.
func (a *Replayer) replay(now clock.Time, out *Outbox) {
	msg := a.captured[0]
	a.captured = a.captured[:copy(a.captured, a.captured[1:])]
	if a.active(now) {
		a.noteReplay()
		a.context(now, out).Send(msg.typ, msg.payload, msg.to)
	}
}
