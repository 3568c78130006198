package mesh

import (
	"meshsim/clock"
	"meshsim/sim"
)

// Blackhole is a node that silently discards a share of what it should forward: all of
// it as a blackhole proper, less as a grayhole. It takes part in routing and
// handshakes, receives what is addressed to it, broadcasts included, and sends its own
// messages.
//
// No evidence exposes it: a missing message may have been lost on any link.
type Blackhole struct {
	adversary
	share  sim.Ratio
	chance sim.Stream

	passesFloods bool // it forwards packets that are marked as Flooded
}

// NewBlackhole makes a node discard messages. Each one is drawn from chance, a stream
// of this node.
func NewBlackhole(r *Router, when Span, share sim.Ratio, chance sim.Stream) *Blackhole {
	return &Blackhole{adversary: newAdversary(r, when), share: share, chance: chance}
}

// Step implements Node.
func (a *Blackhole) Step(now clock.Time, in *Input, out *Outbox) {
	send := a.stepRouter(now, in, out)
	if send != noAct && !(a.passesFloods && in.Envelope.Flooded) && a.share.Hit(a.chance.Draw(in.Envelope.Key, 0)) {
		out.discardSend(send)
	}
}
