package mesh

import (
	"math"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The methods in this file say what a node would do with an envelope. They send nothing and
// change no state.

// probeKey marks the envelopes of NewProbe.
var probeKey = sim.Key{N: math.MaxUint64}

// NewProbe returns an envelope that stands for all messages from one node to another: where
// gossip would draw some neighbours, Route returns all candidates for it.
func NewProbe(origin, destination sim.NodeID) Envelope {
	return Envelope{Origin: origin, Destination: destination, Key: probeKey}
}

// IsProbe reports whether the envelope is only a question about a route, from an expectation or an
// inspection. It has no id, type or payload, and code that gets one must not change its state.
func (e *Envelope) IsProbe() bool { return e.ID == trace.EnvelopeID{} && e.Type == "" }

// Route appends to buf where the node would forward an envelope from the given
// neighbour, or from NoNode at its origin.
func (r *Router) Route(e *Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	visited := hopFilterOf(e.Hops)
	if e.Destination == r.self || r.refuseForward(e, visited) != trace.NoReason {
		return buf
	}
	return r.next(View{r, visited}, e, from, buf)
}

// WhyNoRoute returns the reason why Route has no neighbour for an envelope. It is Blocked
// also if the node blocks its only next hop.
func (r *Router) WhyNoRoute(e *Envelope) trace.Reason {
	visited := hopFilterOf(e.Hops)
	if reason := r.refuseForward(e, visited); reason != trace.NoReason {
		return reason
	}
	if p, single := r.policy.(*SinglePath); single {
		var next sim.NodeID
		var ok bool
		r.askPolicy(e, func(e *Envelope) { next, ok = p.Rule(View{r, visited}, e) })
		if ok && r.Blocked(next) {
			return trace.Blocked
		}
	}
	return trace.NoRoute
}

// AcceptsKey reports whether the node accepts the signatures of an identity.
func (r *Router) AcceptsKey(id Identity) bool { return r.keyOf(id.ID).secret == id.secret }

// FloodsAll reports whether the node forwards every envelope to all neighbours, without a draw.
func (r *Router) FloodsAll() bool {
	f, floods := r.policy.(Flood)
	return floods && f.Fanout == 0
}

// SessionState returns the state of the session with a peer, as in SessionStatus, or "" if
// the node does not use sessions.
func (r *Router) SessionState(peer sim.NodeID) string {
	if r.sessions == nil {
		return ""
	}
	return r.sessions.State(peer)
}

// DropsAll reports whether the node discards everything that it should forward, at its own
// time now.
func (a *Blackhole) DropsAll(now clock.Time) bool { return a.share == sim.One && a.active(now) }

// DropsFloods is DropsAll for packets that the previous hop flooded under adaptive routing.
func (a *Blackhole) DropsFloods(now clock.Time) bool { return !a.passesFloods && a.DropsAll(now) }

// AltersAll reports whether the node alters everything that it forwards, at its own time now.
func (a *Tamperer) AltersAll(now clock.Time) bool { return a.share == sim.One && a.active(now) }

// NextSwitch returns when DropsAll may change next, by the node's clock, or clock.Never.
func (a *Blackhole) NextSwitch(now clock.Time) clock.Time { return a.nextSwitch(now, a.share) }

// NextSwitch returns when AltersAll may change next, by the node's clock, or clock.Never.
func (a *Tamperer) NextSwitch(now clock.Time) clock.Time { return a.nextSwitch(now, a.share) }

// nextSwitch returns the next beginning or end of the span, if the adversary harms every packet.
func (s Span) nextSwitch(now clock.Time, harmed sim.Ratio) clock.Time {
	switch s = s.recurrence(now); {
	case harmed < sim.One, now >= s.To:
		return clock.Never
	case now < s.From:
		return s.From
	}
	return s.To
}

// PeerChanges returns a number that rises whenever the node learns or forgets a peer, or pins a key.
func (r *Router) PeerChanges() uint64 { return r.registry.edits }
