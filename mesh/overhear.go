package mesh

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// ListeningPolicy is a ForwardingPolicy that also acts on duplicates, and on messages between other nodes.
type ListeningPolicy interface {
	ForwardingPolicy
	// Hear is called after the router has delivered, forwarded or dropped a copy. It is called only for
	// copies with a valid signature whose origin and previous hop are not blocked. A node without a
	// radio may omit those that are for other nodes. c can't set timers.
	Hear(c *Context, e *Envelope, from sim.NodeID, duplicate bool)
	// Reply returns the payload of the application's reply to a request. It is called before Hear.
	Reply(request *Envelope) Payload
}

// Queued describes a frame that waits at a node's radio, and is not committed yet.
type Queued struct {
	Hops int // that its envelope has made so far
	Air  Air
}

// RelayAgain relays the duplicate that the radio has just received, in place of any queued frame with
// its id. Wires get no copy. It does nothing if the node would not radiate the copy as a new one.
func (c *Context) RelayAgain(e *Envelope, from sim.NodeID) {
	if air, radiates := c.router.timing(View{c.router, hopFilterOf(e.Hops)}, e, from); radiates {
		if c.router.customPolicy { // it may go on to reorder the hops
			e = new(*e)
			e.Hops = slices.Clone(e.Hops)
		}
		c.out.nextAct(ActRelayAgain, e).Air = c.out.keepAir(air)
	}
}

// Postpone takes the envelope with this id out of the radio's queue, and adds it again after a delay.
// It has no effect on a frame that is committed, or has been postponed before.
func (c *Context) Postpone(id trace.EnvelopeID, delay time.Duration) {
	c.out.actOnID(ActPostpone, id).After = delay
}

// listen is arrive for a copy that came over the radio, or for any copy under a ListeningPolicy.
func (r *Router) listen(now clock.Time, in *Input, out *Outbox) {
	e := in.Envelope
	r.signal = in.Signal
	canceller, cancels := r.policy.(CancellingPolicy)
	duplicate := (cancels || r.listener != nil) && r.seen.lookup(e)
	// admit drops a duplicate unverified. If that sufficed here, a tamperer could silence its neighbours.
	valid := (duplicate || r.listener != nil) && !r.Blocked(in.From) && !r.Blocked(e.Origin) && r.verify(e)
	valid = valid && !r.refusesPath(e, in.From)
	cancels = cancels && valid && duplicate && in.Signal.Radio
	if cancels {
		r.askPolicy(e, func(e *Envelope) { cancels = canceller.Cancels(View{r, hopFilterOf(e.Hops)}, e, in.From) })
	}
	r.arrive(now, in, out)
	if cancels {
		out.Cancel(e.ID)
	}
	if valid && r.listener != nil {
		c := r.protocols.context(0, now, out)
		r.askPolicy(e, func(e *Envelope) { r.listener.Hear(c, e, in.From, duplicate) })
	}
	r.signal = Signal{}
}
