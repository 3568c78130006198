package program

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// node is a program that is a node. It implements mesh.Node.
type node struct {
	*Host
	kept map[string]*keptEnvelope // by id
}

// keptEnvelope is an envelope that a program may send on later.
type keptEnvelope struct {
	*mesh.Envelope
	inFlight bool // false: the copy that came was delivered or sent on, and the world holds none
}

// Step implements mesh.Node.
func (n *node) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	e := in.Envelope
	holds := func(id string) bool { return n.kept[id] != nil || e != nil && e.ID.String() == id }
	var a *answer
	switch in.Kind {
	case mesh.Submit:
		n.env.Identity.Sign(e)
		n.begin("submit", now)
		n.addEnvelope(e)
		a = n.ask(out, holds)
	case mesh.Arrive:
		n.begin("deliver", now)
		n.addName("from", in.From)
		n.question = append(n.question, `,"verified":false`...)
		isRepeat := false
		if n.env.Keyring.Verify(e) {
			n.question = append(n.question[:len(n.question)-len("false")], "true"...)
			isRepeat = n.addRepeat(e)
		}
		n.addSignal(in.Signal)
		n.addEnvelope(e)
		if a = n.ask(out, holds); isRepeat && a != nil && a.reason == trace.Duplicate {
			n.set.Datagrams.Refuse()
		}
	case mesh.Start:
		n.kept = map[string]*keptEnvelope{}
		a = n.handle(now, in, out, holds)
	default:
		a = n.handle(now, in, out, holds)
	}
	if a == nil {
		return
	}
	if e != nil {
		n.settle(in, a, out)
	}
	for _, id := range a.cancel { // first, so that a response can replace a queued frame
		out.Cancel(id)
	}
	n.sendOn(e, a, out)
	n.sendOwn(now, a, out)
	n.timers.apply(a.Timers, n.mono, out.Wake)
}

// addRepeat marks a link's duplicate of a datagram, which a program can't tell from a replay or a retry.
func (n *node) addRepeat(e *mesh.Envelope) (isRepeat bool) {
	duplicated, id, self := n.set.Datagrams, e.ID.Hash(), n.env.Self
	if duplicated == nil || e.Origin == self {
		return false
	}
	n.set.arrived.Track(id, e.Type, e.Flow.Name)
	if isRepeat = n.set.arrived.IsRepeat(id, self, e.Hops) && duplicated.Repeat(id, self); isRepeat {
		n.question = append(n.question, `,"repeat":true`...)
	}
	n.set.arrived.Accepted(id, self, e.Hops)
	return isRepeat
}

// settle says what becomes of the envelope in hand, unless it is sent on.
func (n *node) settle(in *mesh.Input, a *answer, out *mesh.Outbox) {
	e := in.Envelope
	id := e.ID.String()
	sentOn := false
	for i := range a.Send {
		sentOn = sentOn || a.Send[i].ID == id
	}
	mine := e.Destination == n.env.Self || e.Broadcast() && in.Kind == mesh.Arrive
	switch {
	case a.Drop != "":
		out.Drop(e, a.reason)
	case mine && !n.takes(e.Type):
		out.Drop(e, trace.UnknownType)
	case mine || sentOn:
		if mine {
			out.Deliver(e)
		}
		if a.Keep && n.kept[id] == nil && in.Kind == mesh.Arrive { // its own would count as submitted twice
			n.keep(e, false)
		}
	case a.Keep && (n.kept[id] == nil || !n.kept[id].inFlight):
		n.keep(e, true)
	default:
		out.Drop(e, trace.Program)
	}
}

func (n *node) keep(e *mesh.Envelope, inFlight bool) {
	held := mesh.NewEnvelope()
	held.Become(e)
	n.kept[e.ID.String()] = &keptEnvelope{held, inFlight}
}

// sendOn sends on envelopes that the program got now or kept. All copies of a kept one go
// in a single Send, since the node no longer holds it after that.
func (n *node) sendOn(e *mesh.Envelope, a *answer, out *mesh.Outbox) {
	for i := range a.Send {
		s := &a.Send[i]
		if e != nil && e.ID.String() == s.ID {
			s.send(e, out)
			continue
		}
		held := n.kept[s.ID]
		if held == nil { // one of its own, or sent with an earlier entry
			continue
		}
		delete(n.kept, s.ID)
		for _, later := range a.Send[i+1:] {
			if later.ID == s.ID {
				s.to = append(s.to, later.to...)
			}
		}
		if len(s.to) > 0 || s.air != nil || held.inFlight {
			s.send(held.Envelope, out)
		}
	}
}

// sendOwn sends envelopes of the program's own.
func (n *node) sendOwn(now clock.Time, a *answer, out *mesh.Outbox) {
	for i := range a.Send {
		if l := a.Send[i].Envelope; l != nil {
			e := n.env.Author.Write(now, l.id, l.Type, l.destination, l.payload)
			e.Flow, e.N = n.flowOf(l.Class)
			a.Send[i].send(e, out)
		}
	}
}

var _ mesh.Node = (*node)(nil)

// noneHeld is for programs that never hold an envelope.
func noneHeld(string) bool { return false }

// neighbourNames lists nodes in words.
func (s *Set) list(ids []sim.NodeID) string {
	text := ""
	for _, id := range ids {
		text += " " + s.Names[id]
	}
	if text == "" {
		return "none"
	}
	return text[1:]
}
