package program

import (
	"time"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// app is a program above the built-in node: the protocol that takes what no other one
// takes. It implements mesh.CatchAll.
type app struct {
	*Host
	toSelf []*letter // messages to its own node, which arrive in a step of their own
}

// selfTimer is the number of the timer for messages to the node itself.
const selfTimer = 0

// Types implements mesh.Protocol: the types that nobody else has need no entry.
func (p *app) Types() []string { return nil }

// CatchesAll implements mesh.CatchAll.
func (p *app) CatchesAll() {}

// Tell implements mesh.Protocol.
func (p *app) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		p.toSelf = nil
	}
	if in.Kind == mesh.Timer && in.Tag == selfTimer {
		l := p.toSelf[0]
		p.toSelf = p.toSelf[1:]
		flow, n := p.flowOf(l.Class)
		c.DeliverOwn(l.Type, l.payload, flow, n)
		return
	}
	p.act(c, p.handle(c.Now, in, c.Outbox(), noneHeld))
}

// Take implements mesh.Protocol.
func (p *app) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	if from == sim.NoNode { // a broadcast of its own node
		return trace.NoReason
	}
	if !p.takes(e.Type) {
		return trace.UnknownType
	}
	p.begin("deliver", c.Now)
	p.addName("from", from)
	p.question = append(p.question, `,"verified":true`...) // the node below refuses all others
	p.addSignal(c.Signal())
	p.addEnvelope(e)
	a := p.ask(c.Outbox(), noneHeld)
	p.act(c, a)
	if a != nil {
		return a.reason
	}
	return trace.NoReason
}

// act does what an answer asks; nil: nothing.
func (p *app) act(c *mesh.Context, a *answer) {
	if a == nil {
		return
	}
	for i := range a.Send {
		l := a.Send[i].Envelope
		if l.destination == p.env.Self {
			p.toSelf = append(p.toSelf, l)
			c.Wake(0, selfTimer)
			continue
		}
		flow, n := p.flowOf(l.Class)
		c.SubmitMessage(l.Type, l.payload, l.destination, flow, n)
	}
	p.timers.apply(a.Timers, p.mono, func(after time.Duration, number uint64) { c.Wake(after, number) })
}

var _ mesh.CatchAll = (*app)(nil)
