package world

import (
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
)

// outgoing is an envelope that a radio has to send, with all its tries or repeats.
type outgoing struct {
	slot     int32
	radio    *transceiver
	envelope *mesh.Envelope
	key      sim.Key      // for random draws
	cause    uint64       // number of its envelope_sent or envelope_forwarded event
	to       []sim.NodeID // the addressees, ascending; empty if it is radiated
	air      mesh.Air

	try, senses int
	next        sim.Ref // its radioQueue or radioSense event
	waits       bool    // a copy waits at the sender
	committed   bool    // its frame, or the acknowledgement of that, has not ended
	arrived     bool    // unicast: the addressee has the copy
	abandoned   bool    // the current try is the last one
}

func (o *outgoing) unicast() bool { return len(o.to) == 1 }

// peer returns the peer of the events about its frames.
func (o *outgoing) peer() sim.NodeID {
	if o.unicast() {
		return o.to[0]
	}
	return sim.Everyone
}

// addresses reports whether a node that hears its frame gets a copy.
func (o *outgoing) addresses(node sim.NodeID) bool {
	if len(o.to) == 0 {
		return true
	}
	_, found := slices.BinarySearch(o.to, node)
	return found
}

// newOutgoing returns a waiting copy of e. air is nil unless e is radiated.
func (w *World) newOutgoing(t *transceiver, e *mesh.Envelope, key sim.Key, to []sim.NodeID, air *mesh.Air, cause uint64) *outgoing {
	slot := w.air.outgoing.take()
	o := w.air.outgoing.at(slot)
	*o = outgoing{slot: slot, radio: t, envelope: w.clone(e), key: key, cause: cause, to: append(o.to[:0], to...), waits: true}
	slices.Sort(o.to)
	if air != nil {
		o.air = *air
	}
	return o
}

// offer gives a new envelope to its radio.
func (w *World) offer(o *outgoing) {
	switch {
	case w.tooLarge(o):
		w.dropWaiting(o, trace.MTU)
		w.release(o)
	case o.air.Delay > 0:
		w.rest(o, o.air.Delay)
	default:
		w.enqueue(o)
	}
}

// tooLarge reports whether o has addressees, and exceeds the MTU of the links to all of them. In
// that case it adds the faults that set these MTUs to the causes of the next event.
func (w *World) tooLarge(o *outgoing) bool {
	var faults []netmodel.FaultID
	for i := range o.radio.links {
		if l := &o.radio.links[i]; o.addresses(l.to) {
			if l.Fits(o.envelope.Size) {
				return false
			}
			faults = append(faults, l.Faults().TooLarge...)
		}
	}
	slices.Sort(faults)
	w.addCauses(slices.Compact(faults))
	return len(o.radio.links) > 0
}

// rest makes o join the queue after a while.
func (w *World) rest(o *outgoing, d time.Duration) {
	t := o.radio
	t.resting = append(t.resting, o)
	o.next = w.engine.At(w.engine.Now().Add(max(d, 0)), event{kind: radioQueue, node: t.node, source: o.slot})
}

func (w *World) endRest(o *outgoing) {
	o.radio.resting = without(o.radio.resting, o)
	w.enqueue(o)
}

// enqueue adds o to its queue. As on a wire, the limit doesn't count the envelope that is being sent.
func (w *World) enqueue(o *outgoing) {
	t := o.radio
	if limit := w.air.Queue; limit != 0 && len(t.queue) > limit {
		w.dropWaiting(o, trace.QueueFull)
		w.release(o)
		return
	}
	if t.queue = append(t.queue, o); len(t.queue) == 1 {
		w.backOff(o)
	}
}

// backOff schedules the next carrier sense for the head of a queue.
func (w *World) backOff(o *outgoing) {
	c, t := w.air, o.radio
	var wait time.Duration
	if own := o.air.Offset != 0 || o.air.Window != 0; own || c.Access == radio.CSMA {
		draw := t.backoff.Block(o.key, uint32(o.try), uint32(o.senses))[0]
		if own {
			wait = c.Wait(o.air.Offset, o.air.Window, o.senses, draw)
		} else {
			wait = c.Backoff(o.senses, draw)
		}
	}
	o.next = w.engine.At(max(w.engine.Now(), t.idleAt).Add(wait), event{kind: radioSense, node: t.node, source: o.slot})
}

// sense ends the back-off of the head of a queue.
func (w *World) sense(o *outgoing) {
	c, node, now := w.air, o.radio.node, w.engine.Now()
	switch until := c.medium.SendsUntil(node); {
	case c.Access != radio.CSMA && now < until: // it is acknowledging a frame
		o.next = w.engine.At(until, event{kind: radioSense, node: node, source: o.slot})
	case c.Access != radio.CSMA || !c.medium.Busy(node, now):
		w.commit(o)
	case o.senses+1 == c.Senses:
		w.giveUp(o, trace.ChannelBusy)
	default:
		o.senses++
		w.backOff(o)
	}
}

// giveUp ends the head of a queue without a further frame.
func (w *World) giveUp(o *outgoing, why trace.Reason) {
	w.dropWaiting(o, why)
	w.finish(o)
}

// finish ends the head of a queue, which has no copy any more.
func (w *World) finish(o *outgoing) {
	w.advance(o.radio)
	w.release(o)
}

// advance removes the head of a queue, and starts on the next envelope.
func (w *World) advance(t *transceiver) {
	if len(t.queue) == 1 {
		t.queue = t.queue[:0] // keeps its memory
		return
	}
	t.queue = t.queue[1:]
	w.backOff(t.queue[0])
}

func (w *World) release(o *outgoing) {
	w.recycle(o.envelope)
	w.air.outgoing.release(o.slot)
}

// dropWaiting drops the copy of o that waits at its sender, if there is one. The caller may have
// added causes.
func (w *World) dropWaiting(o *outgoing, why trace.Reason) {
	if !o.waits {
		w.event.Because = w.event.Because[:0]
		return
	}
	if o.waits = false; o.unicast() {
		o.radio.linkTo(o.peer()).CountRefusal()
	}
	w.fill(o.envelope)
	w.dropByRadio(o.radio.node, o.peer(), why, o.cause)
}

// dropByRadio records the drop of the copy in w.event, which has its causes already.
func (w *World) dropByRadio(at, other sim.NodeID, why trace.Reason, cause uint64) {
	w.event.Copy, w.event.Reason, w.event.Layer = 0, why, trace.Wire
	w.emitEnvelope(trace.EnvelopeDropped, at, other, cause)
}

// cancel performs a node's Cancel. t may be nil.
func (w *World) cancel(t *transceiver, id trace.EnvelopeID) {
	w.withdraw(t, func(o *outgoing) bool {
		if o.envelope.ID != id {
			return false
		}
		if trigger := w.current.causeOfActs(); trigger != 0 && trigger != o.cause {
			w.event.Because = append(w.event.Because, trigger)
		}
		w.dropWaiting(o, trace.Cancelled)
		return true
	})
}

// emptyRadio drops all that waits at the radio of a node that goes down. t may be nil.
func (w *World) emptyRadio(t *transceiver, crash netmodel.FaultID) {
	w.withdraw(t, func(o *outgoing) bool {
		w.addCause(crash)
		w.dropWaiting(o, trace.NodeIsDown)
		return true
	})
}

// withdraw removes the envelopes whose waiting copy drop has ended. A committed one stays until
// its frame ends, but gets no further try or repeat.
func (w *World) withdraw(t *transceiver, drop func(*outgoing) bool) {
	if t == nil || len(t.queue)+len(t.resting) == 0 {
		return
	}
	headGone := false
	remove := func(o *outgoing) bool {
		if !drop(o) {
			return false
		}
		if o.abandoned = true; o.committed {
			return false
		}
		w.engine.Cancel(o.next)
		w.release(o)
		return true
	}
	if len(t.queue) > 0 {
		head := t.queue[0]
		t.queue = slices.DeleteFunc(t.queue, remove)
		headGone = len(t.queue) > 0 && t.queue[0] != head
	}
	if t.resting = slices.DeleteFunc(t.resting, remove); headGone {
		w.backOff(t.queue[0])
	}
}

// without removes the first x from a list.
func without[T comparable](list []T, x T) []T {
	i := slices.Index(list, x)
	return slices.Delete(list, i, i+1)
}
