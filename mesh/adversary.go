package mesh

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// Span is the time during which an adversary misbehaves, by its own clock: from From
// until just before To, and again with the period Every. Outside it the node is honest.
type Span struct {
	From, To clock.Time
	Every    time.Duration // from one beginning to the next, longer than To − From; 0 if it doesn't recur
}

// Contains reports whether a time is in the span or in one of its recurrences.
func (s Span) Contains(t clock.Time) bool {
	s = s.recurrence(t)
	return s.From <= t && t < s.To
}

func (s Span) active(now clock.Time) bool { return s.Contains(now) }

// ended returns how many recurrences of a recurring span are over at a time.
func (s Span) ended(now clock.Time) int64 {
	if s.Every == 0 || now < s.To {
		return 0
	}
	return int64(now.Sub(s.To)/s.Every) + 1
}

// recurrence returns the first recurrence that is not over at a time. A span that doesn't
// recur is returned as it is.
func (s Span) recurrence(now clock.Time) Span {
	shift := clock.Time(s.ended(now)) * clock.Time(s.Every)
	return Span{s.From + shift, s.To + shift, s.Every}
}

// switches returns how often the adversary has begun or ended to misbehave. A beginning at
// time 0 doesn't count, because the node was never honest before.
func (s Span) switches(now clock.Time) uint64 {
	n, current := 2*uint64(s.ended(now)), s.recurrence(now)
	if now >= current.From {
		n++
	}
	if now >= current.To {
		n++
	}
	if s.From == 0 && now >= 0 {
		n--
	}
	return n
}

// adversary is what all misbehaving nodes share: the honest router that each wraps, and
// the time during which it deviates from it.
type adversary struct {
	*Router
	Span
	inner Node    // the router, or the node's next behaviour; see Combine
	tag   uint64  // of this behaviour's timers, which may use the bits of timerIndex
	ctx   Context // for messages that the adversary sends itself
}

// adversaryTag marks the timers of adversaries, which may use the lower bits. It is
// above the tags of all protocols.
const adversaryTag = uint64(0xFF) << tagBits

// timerIndex masks the bits of a tag that a behaviour may use. The bits above them tell the
// behaviours of a node apart.
const timerIndex = 1<<32 - 1

// noAct is the index returned when there is no such act.
const noAct = -1

func newAdversary(r *Router, when Span) adversary {
	return adversary{Router: r, Span: when, inner: r, tag: adversaryTag, ctx: Context{router: r}}
}

// ownsTimer reports whether the input is a timer that this behaviour set.
func (a *adversary) ownsTimer(in *Input) bool { return in.Kind == Timer && in.Tag&^timerIndex == a.tag }

// context returns the context in which the adversary sends messages of its own.
func (a *adversary) context(now clock.Time, out *Outbox) *Context {
	a.ctx.Now, a.ctx.out = now, out
	return &a.ctx
}

// stepRouter has the inner node handle an input. If the adversary is active and the node
// forwards somebody else's message unharmed, stepRouter returns the index of that act,
// otherwise noAct. An active adversary relays no duplicates, since those would get past it unharmed.
func (a *adversary) stepRouter(now clock.Time, in *Input, out *Outbox) int {
	first := len(out.Acts)
	a.inner.Step(now, in, out)
	if in.Kind != Arrive || in.Envelope.Origin == a.self || !a.active(now) {
		return noAct
	}
	for i := first; i < len(out.Acts); i++ {
		switch act := &out.Acts[i]; {
		case act.Kind == ActSend && act.Envelope == in.Envelope && act.Misdeed == trace.NoMisdeed:
			return i
		case act.Kind == ActRelayAgain:
			out.Acts = slices.Delete(out.Acts, i, i+1)
			return noAct
		}
	}
	return noAct
}

// discardSend removes the act that forwards a message. A unicast message is dropped
// instead; a broadcast was delivered here, so its delivery is marked as withheld.
func (o *Outbox) discardSend(send int) {
	e := o.Acts[send].Envelope
	if !e.Broadcast() {
		o.Acts[send] = Act{Kind: ActDrop, Envelope: e, Reason: trace.Adversary}
		return
	}
	delivery := o.endOf(e)
	delivery.Misdeed, delivery.Suppressed = trace.Withheld, trace.Adversary
	o.Acts = slices.Delete(o.Acts, send, send+1)
}
