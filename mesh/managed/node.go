package managed

import (
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Node adds to Flood the rules that need more than a forwarding policy: it acknowledges direct
// messages, answers repeats, and prefers copies with more hops left. It must be both the policy of
// its router and one of its protocols.
type Node struct {
	Flood
	Self    sim.NodeID
	MaxHops int // the node's own hop limit

	HopLimit func(*mesh.Envelope) int                   // as in mesh.Config; it must honour AnswerLimit
	WantsAck func(*mesh.Envelope) bool                  // whether an application's message asks for an acknowledgement
	Queued   func(trace.EnvelopeID) (mesh.Queued, bool) // looks into the radio's queue; unused without a radio

	repliedTo trace.EnvelopeID // the request to which the application has replied in this step
}

var (
	_ mesh.ListeningPolicy = (*Node)(nil)
	_ mesh.Protocol        = (*Node)(nil)
)

// hopMargin is how many more hops an answer may make than its request, since its path may differ.
const hopMargin = 2

// Radiates implements mesh.RadiatingPolicy. Only envelopes that ask for an acknowledgement repeat.
func (n *Node) Radiates(v mesh.View, e *mesh.Envelope, from sim.NodeID) (mesh.Air, bool) {
	if from == sim.NoNode && !n.asks(e) {
		return mesh.Air{}, true
	}
	return n.Flood.Radiates(v, e, from)
}

// asks reports whether an envelope asks for an acknowledgement. Protocols have retries of their own.
func (n *Node) asks(e *mesh.Envelope) bool {
	if a, ok := e.Payload.(*answer); ok {
		return a.asks
	}
	return mesh.ForApplications(e.Type) && n.WantsAck(e)
}

// fromOrigin reports whether a copy has come straight from its origin.
func fromOrigin(e *mesh.Envelope) bool { return len(e.Hops) == 1 }

// Hear implements mesh.ListeningPolicy.
func (n *Node) Hear(c *mesh.Context, e *mesh.Envelope, from sim.NodeID, duplicate bool) {
	switch {
	case !duplicate:
		n.hearNew(c, e)
	case !c.Signal().Radio, e.Origin == n.Self:
	case e.Destination != n.Self:
		n.hearDuplicate(c, e, from)
	case fromOrigin(e) && n.asks(e): // the origin has missed the first acknowledgement
		c.Send(msgtype.FloodAck, newAnswer(e, 1, false), e.Origin)
	}
}

// hearNew ends the flood of a message that has been answered, and acknowledges a direct message.
func (n *Node) hearNew(c *mesh.Context, e *mesh.Envelope) {
	a, answers := e.Payload.(*answer)
	// A reply by wire could cancel a broadcast before any radio has heard it.
	if answers && (c.Signal().Radio || e.Type == msgtype.FloodAck) {
		c.Cancel(a.request)
	}
	switch {
	case e.Destination != n.Self, !n.asks(e), n.repliedTo == e.ID:
	case !answers:
		c.Send(msgtype.FloodAck, newAnswer(e, n.hopsBack(e), true), e.Origin)
	case fromOrigin(e): // otherwise the answer's origin has had a relay to overhear
		c.Send(msgtype.FloodAck, newAnswer(e, 1, false), e.Origin)
	}
	n.repliedTo = trace.EnvelopeID{}
}

// hearDuplicate handles a further copy of a message that the node may relay. Flood.Cancels has
// seen it too, but a cancelled frame stays in the queue until the step ends.
func (n *Node) hearDuplicate(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) {
	switch queued, waits := n.Queued(e.ID); {
	case !waits && fromOrigin(e), waits && len(e.Hops) < queued.Hops:
		c.RelayAgain(e, from)
	case waits && !fromOrigin(e) && n.Role == RouterLate:
		// With the offset that follows, this is the longest that a client with the same SNR would wait.
		c.Postpone(e.ID, time.Duration(max(queued.Air.Window, n.Window[0]))*n.Radio.Slot)
	}
}

// Reply implements mesh.ListeningPolicy. A reply takes the place of an acknowledgement.
func (n *Node) Reply(request *mesh.Envelope) mesh.Payload {
	n.repliedTo = request.ID
	return newAnswer(request, n.hopsBack(request), !request.Broadcast() && n.asks(request))
}

// hopsBack returns the hop limit of the answer to a request.
func (n *Node) hopsBack(request *mesh.Envelope) int {
	if n.HopLimit(request) == 1 {
		return 1
	}
	used := len(request.Hops)
	return max(used, min(used+hopMargin, n.MaxHops))
}

// Types implements mesh.Protocol.
func (n *Node) Types() []string { return msgtype.Of(msgtype.ManagedFlood) }

// Take implements mesh.Protocol. Hear acts on the acknowledgement.
func (n *Node) Take(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	if _, ok := e.Payload.(*answer); !ok {
		return trace.UnknownType
	}
	return trace.NoReason
}

// Tell implements mesh.Protocol.
func (n *Node) Tell(*mesh.Context, *mesh.Input) {}
