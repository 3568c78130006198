package world

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/waitsum"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
)

// waitingCopy is a copy that a link has not accepted yet: it waits in the queue, or a
// fault holds it. Until then it is accounted to its sender.
type waitingCopy struct {
	envelope *mesh.Envelope // nil: the entry is free
	key      sim.Key        // for random draws; see retryKey
	from, to sim.NodeID
	cause    uint64                // number of its envelope_sent or envelope_forwarded event
	keptBy   []uint64              // fault_begin events of the faults that held it
	blame    *netmodel.FaultCauses // faults that had changed the link when it began to wait

	since  clock.Time    // when it began to wait here
	held   time.Duration // by earlier holds
	inHold bool          // otherwise it is in the queue
}

// handleRefusal handles a copy that the link did not accept, for now or for good.
func (w *World) handleRefusal(from, to sim.NodeID, e *mesh.Envelope, key sim.Key, cause uint64, unneeded bool) (moved bool) {
	v := &w.verdict
	w.exposeChanges(v.Blame)
	if v.Fate == netmodel.Due {
		w.serve(from, to)
		w.fill(e)
		return w.handOver(from, to, e, key, cause, unneeded)
	}
	if len(v.Evicted) > 0 {
		w.dropEvicted()
		w.fill(e)
	}
	if v.Fate == netmodel.Queued || v.Fate == netmodel.Kept {
		w.storeWaiting(from, to, e, key, cause, unneeded)
		return unneeded
	}
	w.setCauses(w.keptBy, nil)
	switch {
	case v.Fault != netmodel.NoFault:
		w.event.Because = append(w.event.Because, w.faultBegin(v.Fault))
	case v.Blame == nil:
	case v.Fate == netmodel.QueueFull:
		w.addCauses(v.Blame.Refuse)
	case v.Fate == netmodel.TooLarge:
		w.addCauses(v.Blame.TooLarge)
	}
	w.event.Path, w.event.Start, w.event.Arrive = w.path, 0, 0
	w.dropOnLink(from, to, v.Fate, 0, cause)
	return false
}

// storeWaiting stores a copy until the link accepts it, under the ticket of the verdict.
func (w *World) storeWaiting(from, to sim.NodeID, e *mesh.Envelope, key sim.Key, cause uint64, unneeded bool) {
	v := &w.verdict
	if !unneeded {
		next := w.newEnvelope()
		next.Become(e)
		e = next
	}
	for int(v.Ticket) >= len(w.waiting) {
		w.waiting = append(w.waiting, waitingCopy{})
	}
	c := &w.waiting[v.Ticket]
	c.envelope, c.key, c.from, c.to, c.cause, c.blame = e, key, from, to, cause, v.Blame
	c.keptBy = append(c.keptBy[:0], w.keptBy...)
	c.since, c.held, c.inHold = w.engine.Now(), 0, v.Fate == netmodel.Kept
	if c.inHold {
		w.heldOn(from, to).Begin(c.since, c.since)
		c.keptBy = append(c.keptBy, w.faultBegin(v.Fault))
	}
	w.scheduleService(from, to, v.Serve)
}

func (w *World) scheduleService(from, to sim.NodeID, at clock.Time) {
	if at != 0 {
		w.engine.At(at, event{kind: linkReady, node: to, from: from})
	}
}

// serve transmits the copies that are due in the queue of a link.
func (w *World) serve(from, to sim.NodeID) {
	handedOver := w.keptBy
	for w.net.Serve(w.engine.Now(), from, to, &w.verdict) {
		w.dropEvicted()
		c := w.removeWaiting(w.verdict.Ticket)
		if c.held > 0 {
			w.net.CountHold(from, to, c.held, w.engine.Now().Sub(c.since))
		}
		w.keptBy = c.keptBy
		w.fill(c.envelope)
		if !w.transmitCopies(from, to, c.envelope, c.cause, true) {
			w.recycle(c.envelope)
		}
	}
	w.keptBy = handedOver
	w.scheduleService(from, to, w.verdict.Serve)
}

// releaseHeld sends a copy that a fault held, as if it were sent now.
func (w *World) releaseHeld(ticket netmodel.Ticket) {
	c := w.removeWaiting(ticket)
	w.keptBy = c.keptBy
	w.fill(c.envelope)
	if !w.handOver(c.from, c.to, c.envelope, c.key, c.cause, true) {
		w.recycle(c.envelope)
	}
	w.keptBy = nil
	now := w.engine.Now()
	switch v, held := &w.verdict, c.held+now.Sub(c.since); {
	case v.Fate == netmodel.Queued || v.Fate == netmodel.Kept:
		w.addEarlierHolds(&w.waiting[v.Ticket], held)
	case v.Fate.Taken() && v.Start == clock.Never:
		w.net.CountHold(c.from, c.to, held, 0)
	case v.Fate.Taken():
		w.net.CountHold(c.from, c.to, held, v.Start.Sub(now))
	}
}

// heldOn returns the waits of the copies that holds keep on a link.
func (w *World) heldOn(from, to sim.NodeID) *waitsum.Sum {
	link := netmodel.Ends{From: from, To: to}
	if w.held[link] == nil {
		if w.held == nil {
			w.held = map[netmodel.Ends]*waitsum.Sum{}
		}
		w.held[link] = new(waitsum.Sum)
	}
	return w.held[link]
}

// addEarlierHolds extends the wait of a copy that has just begun to wait again.
func (w *World) addEarlierHolds(c *waitingCopy, held time.Duration) {
	if c.held = held; c.inHold {
		sum := w.heldOn(c.from, c.to)
		sum.End(c.since, c.since)
		sum.Begin(c.since, c.since.Add(-held))
	}
}

// dropEvicted drops the waiting copies that the link evicted.
func (w *World) dropEvicted() {
	for _, ticket := range w.verdict.Evicted {
		c := w.removeWaiting(ticket)
		w.fill(c.envelope)
		var refused []netmodel.FaultID
		if c.blame != nil {
			refused = c.blame.Refuse
		}
		w.setCauses(c.keptBy, refused)
		w.dropOnLink(c.from, c.to, netmodel.QueueFull, 0, c.cause)
		w.recycle(c.envelope)
	}
}

// removeWaiting removes a waiting copy and returns it. Its keptBy is valid until
// another copy uses the entry.
func (w *World) removeWaiting(ticket netmodel.Ticket) waitingCopy {
	c := w.waiting[ticket]
	w.waiting[ticket].envelope = nil
	if c.inHold {
		w.heldOn(c.from, c.to).End(w.engine.Now(), c.since.Add(-c.held))
	}
	return c
}

// setCauses sets the causes of w.event: the fault_begin events keptBy, and faults.
func (w *World) setCauses(keptBy []uint64, faults []netmodel.FaultID) {
	w.event.Because = append(w.event.Because[:0], keptBy...)
	w.addCauses(faults)
}

func (w *World) addCauses(faults []netmodel.FaultID) {
	for _, id := range faults {
		w.event.Because = append(w.event.Because, w.faultBegin(id))
	}
}

// setTransmissionCauses sets the causes of an envelope_transmitted event: the faults that
// held, delayed or duplicated the copy. For a copy that the receiver will find corrupt,
// they include the faults that changed the rate of corruption.
func (w *World) setTransmissionCauses(copy int32, fate netmodel.Outcome) {
	blame := w.verdict.Blame
	w.exposeChanges(blame)
	if blame == nil {
		blame = &netmodel.FaultCauses{}
	}
	if copy == 0 {
		w.setCauses(w.keptBy, blame.Delay)
	} else {
		w.setCauses(nil, blame.Delay)
		w.addCauses(blame.Duplicate)
	}
	if fate == netmodel.Corrupted {
		w.addCauses(blame.Lose)
	}
}

// affects reports whether a fault delays or holds a waiting copy.
func (w *World) affects(fault string, c *waitingCopy) bool {
	if slices.ContainsFunc(c.keptBy, func(seq uint64) bool { return w.effects.Began(fault, seq) }) {
		return true
	}
	return c.blame != nil && slices.ContainsFunc(c.blame.Delay, func(id netmodel.FaultID) bool {
		return w.effects.Began(fault, w.faultBegin(id))
	})
}
