package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Sinkhole is a blackhole that attracts traffic: while it is active, its routing protocol
// advertises false routes. Without a RouteForger among its protocols, it is just a blackhole.
// Under adaptive routing, it earns good estimates by forwarding the packets that were flooded.
//
// No evidence exposes it: no node can verify the costs that another one advertises.
type Sinkhole struct {
	Blackhole
	accomplices []sim.NodeID
	forging     bool // the attack was active in the last step
	lures       bool // and a protocol advertises false routes
}

// RouteForger is implemented by routing protocols that a Sinkhole can abuse.
type RouteForger interface {
	// ForgeRoutes starts or stops the false advertisements. The accomplices are the other
	// sinkholes, in ascending order. A restart with intact memory doesn't change the setting.
	ForgeRoutes(c *Context, on bool, accomplices []sim.NodeID)
}

// NewSinkhole makes a node attract messages and discard them. sinkholes lists all such nodes,
// in ascending order.
func NewSinkhole(r *Router, when Span, sinkholes []sim.NodeID) *Sinkhole {
	others := slices.DeleteFunc(slices.Clone(sinkholes), func(n sim.NodeID) bool { return n == r.self })
	hole := Blackhole{adversary: newAdversary(r, when), share: sim.One, passesFloods: true}
	return &Sinkhole{Blackhole: hole, accomplices: others}
}

// Step implements Node. It looks at the clock in every step, because the clock may have been
// set, and because other inputs may precede its timer at the same instant.
func (a *Sinkhole) Step(now clock.Time, in *Input, out *Outbox) {
	switch {
	case in.Kind == Start: // the protocols must start before they can send
		a.Blackhole.Step(now, in, out)
		a.updateForging(now, out)
		a.wakeForSwitch(now, out)
	case a.ownsTimer(in):
		a.updateForging(now, out)
		a.wakeForSwitch(now, out)
	default:
		a.updateForging(now, out)
		first := len(out.Acts)
		a.Blackhole.Step(now, in, out)
		if a.lures && in.Kind == Arrive {
			claimDeadEnd(in.Envelope, out.Acts[first:])
		}
	}
}

// claimDeadEnd attributes to the attack a packet for which the router had no next hop. That is
// the usual case, because the sinkhole's true route often leads back to the node that it misled.
func claimDeadEnd(e *Envelope, acts []Act) {
	for i := range acts {
		if act := &acts[i]; act.Kind == ActDrop && act.Envelope == e && act.Reason == trace.NoRoute {
			act.Reason = trace.Adversary
		}
	}
}

// updateForging tells the routing protocol if the attack has begun or ended.
func (a *Sinkhole) updateForging(now clock.Time, out *Outbox) {
	if a.forging == a.active(now) {
		return
	}
	a.forging = !a.forging
	for i, p := range a.protocols.all {
		if forger, ok := p.(RouteForger); ok {
			forger.ForgeRoutes(a.protocols.context(i, now, out), a.forging, a.accomplices)
			a.lures = a.forging
			if a.lures {
				a.noteForgery()
			}
		}
	}
}

// wakeForSwitch sets a timer for the next beginning or end of the attack.
func (a *Sinkhole) wakeForSwitch(now clock.Time, out *Outbox) {
	if span := a.recurrence(now); now < span.From {
		out.Wake(span.From.Sub(now), a.tag)
	} else if now < span.To && span.To != clock.Never {
		out.Wake(span.To.Sub(now), a.tag)
	}
}
