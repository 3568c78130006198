package mesh

import (
	"meshsim/clock"
	"meshsim/sim"
)

// Flooder is a node that broadcasts junk: validly signed messages of an application
// type, which honest nodes accept and forward like any other. It sends the first one
// whenever it begins to misbehave, and then at a steady rate by its own clock. It does not
// catch up on those that were due while it was down.
//
// No evidence exposes it: no rule limits how much a node may send.
type Flooder struct {
	adversary
	rate   uint64     // messages per period
	period uint64     // in nanoseconds
	number uint64     // of the next message, from 0
	begin  clock.Time // of the recurrence that the next message belongs to
}

const (
	TypeFlood = "FLOOD" // the type of a Flooder's messages
	junkSize  = 200     // payload bytes, the default size of application messages
)

// NewFlooderPer makes a node send rate messages per period, which is in nanoseconds.
func NewFlooderPer(r *Router, when Span, rate, period uint64) *Flooder {
	return &Flooder{adversary: newAdversary(r, when), rate: rate, period: period}
}

// Step implements Node.
func (a *Flooder) Step(now clock.Time, in *Input, out *Outbox) {
	if a.ownsTimer(in) {
		next := now
		if a.dueAt(a.number) <= now { // otherwise the clock was set back meanwhile
			a.sendJunk(now, out)
			next++
		}
		a.wakeForNext(now, next, out)
		return
	}
	a.inner.Step(now, in, out)
	if in.Kind == Start {
		a.wakeForNext(now, now, out)
	}
}

// dueAt returns when a message is due. It is computed from the start, so rounding
// errors don't add up.
func (a *Flooder) dueAt(number uint64) clock.Time {
	return a.begin + clock.Time(sim.ScaleHalfUp(number, a.period, a.rate))
}

// wakeForNext sets the timer for the first message that is due at from or later.
func (a *Flooder) wakeForNext(now, from clock.Time, out *Outbox) {
	span := a.recurrence(from)
	a.number, a.begin = 0, span.From
	if from > a.begin { // start one early, since both divisions round
		a.number = max(1, sim.ScaleHalfUp(uint64(from-a.begin), a.rate, a.period)) - 1
	}
	for a.dueAt(a.number) < from {
		a.number++
	}
	if due := a.dueAt(a.number); due < span.To {
		out.Wake(due.Sub(now), a.tag)
	} else if a.Every > 0 {
		a.wakeForNext(now, span.To, out)
	}
}

// sendJunk broadcasts one message.
func (a *Flooder) sendJunk(now clock.Time, out *Outbox) {
	c, e := a.context(now, out), out.newEnvelope()
	*e = Envelope{Type: TypeFlood, Destination: sim.Everyone, Size: junkSize, Hops: e.Hops[:0]}
	c.router.author.issue(e, now)
	c.submit(e)
}
