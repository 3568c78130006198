package mesh

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Delayer is a node that holds back what it should forward, and then forwards it by the
// routes of that moment. It receives its own messages and broadcasts without delay. A
// crash loses what it holds.
//
// No evidence exposes it: a link may be as slow.
type Delayer struct {
	adversary
	delay time.Duration
	held  []heldCopy // by index, which is in the tag of its timer
	free  []int      // unused indexes in held
}

// heldCopy is a copy that waits at a Delayer.
type heldCopy struct {
	envelope Envelope   // has its own Hops
	from     sim.NodeID // the previous hop
	since    clock.Time // by the node's own clock
	signal   Signal
}

// maxHeld bounds the copies that wait; further ones are forwarded at once.
const maxHeld = 1 << 16

// NewDelayer makes a node delay messages, by its own clock.
func NewDelayer(r *Router, when Span, delay time.Duration) *Delayer {
	return &Delayer{adversary: newAdversary(r, when), delay: delay}
}

// Step implements Node.
func (a *Delayer) Step(now clock.Time, in *Input, out *Outbox) {
	switch {
	case a.ownsTimer(in):
		a.release(now, int(in.Tag&timerIndex), out)
		return
	case in.Kind == Start: // the timers are gone, and the copies with them
		a.free = a.free[:0]
		for index := range a.held {
			a.free = append(a.free, index)
		}
	}
	if send := a.stepRouter(now, in, out); send != noAct && (len(a.free) > 0 || len(a.held) < maxHeld) {
		out.Acts = slices.Delete(out.Acts, send, send+1)
		a.hold(now, in, out)
	}
}

// hold stores a copy and sets the timer that releases it.
func (a *Delayer) hold(now clock.Time, in *Input, out *Outbox) {
	if len(a.free) == 0 {
		a.free = append(a.free, len(a.held))
		a.held = append(a.held, heldCopy{})
	}
	last := len(a.free) - 1
	index := a.free[last]
	a.free = a.free[:last]
	h := &a.held[index]
	hops := append(h.envelope.Hops[:0], in.Envelope.Hops...)
	h.envelope, h.from, h.since, h.signal = *in.Envelope, in.From, now, in.Signal
	h.envelope.Hops = hops
	out.Wake(a.delay, a.tag|uint64(index))
}

// release forwards a held copy, if it still may be forwarded.
func (a *Delayer) release(now clock.Time, index int, out *Outbox) {
	h := &a.held[index]
	a.free = append(a.free, index)
	a.signal = h.signal
	reason := a.forward(&h.envelope, h.from, out)
	a.signal = Signal{}
	if reason == trace.NoReason {
		act := &out.Acts[len(out.Acts)-1]
		act.Misdeed, act.Kept = trace.Delayed, max(0, now.Sub(h.since)) // its clock may have been set back
	} else if !h.envelope.Broadcast() {
		out.Drop(&h.envelope, reason)
	}
}
