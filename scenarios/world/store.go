package world

import (
	"fmt"

	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// This file performs the acts of nodes with a store. Package mesh/dtn describes their events.

// carrier is a node with a store. Unlike kept copies, stored ones are known only to the node, so
// an audit compares the events with the store itself.
type carrier interface {
	EachStored(func(e *mesh.Envelope, put *trust.Mark))
	ClearStore()
}

// storedCopies returns the copies in a node's store, in a buffer that the next call overwrites.
func (w *World) storedCopies(id sim.NodeID) []*mesh.Envelope {
	if w.config.Metrics.Stores == nil {
		return nil
	}
	if w.addStored == nil { // a closure for each call would be most of an audit's cost
		w.addStored = func(e *mesh.Envelope, _ *trust.Mark) { w.stored = append(w.stored, e) }
	}
	w.stored = w.stored[:0]
	if c, ok := ask[carrier](w, id); ok {
		c.EachStored(w.addStored)
	}
	return w.stored
}

// store records that a copy enters a node's store: the current copy, a kept one, a new envelope of
// the node, or a broadcast that was delivered here.
// An act without an envelope changes the copies of a stored message.
func (w *World) store(id sim.NodeID, a *mesh.Act) {
	put := &w.out.Facts[a.Tag]
	if put.Node = id; a.Envelope == nil {
		w.addTrigger(a.Mark)
		w.emitInPlace(put, a.Mark.Seq())
		return
	}
	h, e := &w.current, a.Envelope
	cause, open := h.cause, true
	current := h.envelope != nil && h.envelope.ID == e.ID
	switch {
	case current && h.state == held:
		cause, h.state = w.recordSubmission(id, 0), gone
	case current && h.state == taken:
		open, h.state = false, gone
	case w.releaseKept(id, e):
	case e.Origin == id && len(e.Hops) == 0:
		e.Sent = w.engine.Now()
		cause = w.emitSent(id, e, 0)
	case e.Broadcast(): // delayed since its delivery
		open = false
	default:
		panic(fmt.Sprintf("world: node %s stores a copy of envelope %v that it does not hold", w.names[id], e.ID))
	}
	if !open || a.Misdeed != trace.NoMisdeed {
		w.fill(e)
		w.event.Injected, w.event.Misdeed, w.event.Kept = !open && !current, a.Misdeed, a.Kept
		cause = w.emitEnvelope(trace.EnvelopeForwarded, id, w.previousHop(), cause)
	}
	a.Mark.Set(w.emitInPlace(put, cause))
}

// previousHop returns the node before the last one in w.path, or NoNode.
func (w *World) previousHop() sim.NodeID {
	if n := len(w.path); n > 1 {
		return w.path[n-2]
	}
	return sim.NoNode
}

// sendStored transmits a stored copy to one neighbour.
func (w *World) sendStored(id sim.NodeID, a *mesh.Act) {
	e, to := a.Envelope, a.To[0]
	e.Recheck() // an adversary may have changed it
	w.fill(e)
	w.event.Copies = 1
	w.addTrigger(a.Mark)
	cause := w.emitEnvelope(trace.EnvelopeForwarded, id, w.previousHop(), a.Mark.Seq())
	e.Hint = w.event.Hint
	key := retryKey(e.Key, a.Tag)
	if t := w.nodes[id].radio; t.linkTo(to) != nil {
		w.offer(w.newOutgoing(t, e, key, a.To[:1], nil, cause))
		return
	}
	w.net.Carry(w.engine.Now(), id, to, e.Size, key, &w.verdict)
	w.obeyVerdict(id, to, e, key, cause, false)
}

// retryKey returns the key for a link's random draws after earlier transfers of a message by the same
// node. With the message's own key, a link that lost the message would lose every repeat too.
func retryKey(key sim.Key, tries uint64) sim.Key {
	const goldenRatio = 0x9E3779B97F4A7C15 // odd, so each number of tries gives another source
	key.Source += tries * goldenRatio
	return key
}

// addTrigger adds the cause of the current step to the causes of an event about a stored copy.
func (w *World) addTrigger(put *trust.Mark) {
	if trigger := w.current.causeOfActs(); trigger != 0 && trigger != put.Seq() {
		w.event.Because = append(w.event.Because, trigger)
	}
}

// dropStored records that a node drops a stored copy.
func (w *World) dropStored(id sim.NodeID, a *mesh.Act) {
	if a.Reason == trace.BufferFull {
		w.recordSubmission(id, 0) // of the message that needs the room
		w.addTrigger(a.Mark)
	}
	w.fill(a.Envelope)
	w.recordRefusal(id, sim.NoNode, a.Reason, a.Mark.Seq())
}

// loseStore drops the stored copies of a node that is down and will not get its state back.
func (w *World) loseStore(id sim.NodeID, fault netmodel.FaultID) {
	c, ok := ask[carrier](w, id)
	if !ok {
		return
	}
	c.EachStored(func(e *mesh.Envelope, put *trust.Mark) {
		w.fill(e)
		w.addCause(fault)
		w.recordRefusal(id, sim.NoNode, trace.NodeIsDown, put.Seq())
	})
	c.ClearStore()
}
