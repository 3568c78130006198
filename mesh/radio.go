package mesh

import (
	"slices"
	"time"

	"meshsim/internal/protocol/jitter"
	"meshsim/sim"
	"meshsim/trace"
)

// Radio is what a node knows about its own radio. It must not be modified.
type Radio struct {
	AirTime func(size int64) time.Duration // of an envelope with a payload of this many bytes
	Slot    time.Duration                  // the unit of Air.Offset and Air.Window
	Wired   []sim.NodeID                   // neighbours that are reached by wire, in ascending order

	Jitter sim.Number // the longest delay of a radiated relay, 0 … 1000 of its air times
	Random sim.Stream // of this node, for Jitter and the jitter of timers
}

// maxJitter is the largest Radio.Jitter, in air times.
const maxJitter = 1000

// reachesAny reports whether any of these neighbours is reached by radio. r may be nil.
func (r *Radio) reachesAny(neighbours []sim.NodeID) bool {
	return r != nil && slices.ContainsFunc(neighbours, func(n sim.NodeID) bool {
		_, wired := slices.BinarySearch(r.Wired, n)
		return !wired
	})
}

// jitter returns the random delay of a relay.
func (r *Radio) jitter(e *Envelope) time.Duration {
	if r.Jitter == 0 {
		return 0
	}
	airTime := min(r.AirTime(e.Size), maxAirWait/maxJitter)
	return time.Duration(sim.Below(r.Random.Draw(e.Key, 0), sim.ScaleHalfUp(uint64(airTime), uint64(r.Jitter), 1e9)+1))
}

// RetryWait returns the span to pass to Wake for a time-out after which the protocol sends again.
// At a node with a radio it is up to 50 % longer, at random, so that frames that have collided don't
// collide again. At other nodes it is the time-out itself.
func (c *Context) RetryWait(timeout time.Duration) time.Duration {
	return jitter.Retry(c.router.RadioStream(), uint64(c.Now), timeout)
}

// RadiatingPolicy is a ForwardingPolicy that can forward an envelope to every node in radio range.
// The router consults it only at nodes that have a radio.
type RadiatingPolicy interface {
	ForwardingPolicy
	// Radiates reports whether e is radiated, and with which timing. If it is, Next only selects
	// the wired neighbours that also get it. The other arguments are as in Next.
	Radiates(v View, e *Envelope, from sim.NodeID) (Air, bool)
}

// CancellingPolicy is a ForwardingPolicy that withdraws a frame when other nodes have relayed it.
type CancellingPolicy interface {
	ForwardingPolicy
	// Cancels is called when the radio receives an envelope that the node has already seen, and
	// reports whether to cancel the node's own frame, if that is still queued. It is called only
	// for copies with a valid signature whose origin and previous hop are not blocked.
	Cancels(v View, e *Envelope, from sim.NodeID) bool
}

// Signal returns how the radio received the envelope that is being forwarded.
func (v View) Signal() Signal { return v.router.signal }

// Signal returns how the radio received the envelope that arrived in this step.
func (c *Context) Signal() Signal { return c.router.signal }

// Radiate sends a control message to all nodes in range, and over all wires, as Outbox.Radiate
// does. The message goes no further. It returns the envelope's id, for Cancel.
func (c *Context) Radiate(typ string, p SealedPayload, air Air) trace.EnvelopeID {
	e := c.controlEnvelope(typ, p)
	c.out.Radiate(e, air)
	return e.ID
}

// Cancel is Outbox.Cancel for a protocol.
func (c *Context) Cancel(id trace.EnvelopeID) { c.out.Cancel(id) }

// BroadcastControl is SendControl for a message that any node may overhear. It is radiated if one
// of the neighbours is reached by radio, and then BroadcastControl returns its id.
func (c *Context) BroadcastControl(typ string, p SealedPayload, to []sim.NodeID) (id trace.EnvelopeID, radiated bool) {
	c.SendControl(typ, p, to)
	if !c.router.radio.reachesAny(to) {
		return id, false
	}
	send := &c.out.Acts[len(c.out.Acts)-1]
	send.Air = c.out.keepAir(Air{})
	return send.Envelope.ID, true
}

// radiate forwards an envelope to all nodes in range, and reports true, if the policy says so and
// the envelope may be forwarded.
func (r *Router) radiate(e *Envelope, from sim.NodeID, out *Outbox) bool {
	v := View{r, hopFilterOf(e.Hops)}
	air, radiates := r.timing(v, e, from)
	if !radiates {
		return false
	}
	var wired []sim.NodeID
	if len(r.radio.Wired) > 0 {
		wired = r.next(v, e, from, out.recipientBuf(len(r.neighbours)))
	}
	if r.shuffles {
		r.shuffleCopies(e, wired)
	}
	out.Send(e, wired)
	out.Acts[len(out.Acts)-1].Air = out.keepAir(air)
	return true
}

// timing returns when the node would radiate an envelope, and whether it would.
func (r *Router) timing(v View, e *Envelope, from sim.NodeID) (Air, bool) {
	if r.radio == nil || r.refuseForward(e, v.visited) != trace.NoReason {
		return Air{}, false
	}
	air, radiates := r.airOf(v, e, from)
	if radiates && from != sim.NoNode {
		air.Delay += r.radio.jitter(e)
	}
	return air, radiates
}

// airOf asks the policy whether it radiates an envelope. Flood and SinglePath don't implement
// RadiatingPolicy, because a policy that embeds one of them would then radiate despite its own Next.
func (r *Router) airOf(v View, e *Envelope, from sim.NodeID) (Air, bool) {
	switch p := r.policy.(type) {
	case RadiatingPolicy:
		var air Air
		var radiates bool
		r.askPolicy(e, func(e *Envelope) { air, radiates = p.Radiates(v, e, from) })
		air.mustBeValid()
		return air, radiates
	case Flood:
		return Air{}, p.Fanout == 0
	case *SinglePath:
		return Air{}, e.Broadcast() && p.Flood.Fanout == 0
	}
	return Air{}, false
}
