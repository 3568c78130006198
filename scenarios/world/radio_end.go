package world

import (
	"cmp"
	"slices"

	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
)

// endFrame decides the outcome of a frame at its receivers.
func (w *World) endFrame(f *frame) {
	t := w.nodes[f.From].radio
	t.frames = slices.DeleteFunc(t.frames, func(other *frame) bool { return other == f })
	w.air.medium.Finish(&f.Frame)
	if !f.ack {
		w.space(f)
	}
	switch {
	case f.ack:
		w.endAck(f)
	case f.of.unicast():
		w.endUnicast(f)
	default:
		w.endBroadcast(f)
	}
	w.air.frames.release(f.slot)
}

// endBroadcast ends a frame that is not addressed to a single node.
func (w *World) endBroadcast(f *frame) {
	for _, i := range w.servingOrder(f) {
		if lost := w.lossAt(f, int(i)); lost.reason != trace.NoReason {
			w.loseCopy(f, int(i), lost)
		} else {
			w.receive(f, int(i))
		}
	}
	o := f.of
	if !o.waits {
		w.finish(o)
		return
	}
	w.dequeue(o)
	o.try, o.senses, o.committed = o.try+1, 0, false
	w.rest(o, o.air.RepeatAfter)
}

// servingOrder returns the indices of the hearers that have a copy, in the order that the ties
// give. The result is valid until the next call.
func (w *World) servingOrder(f *frame) []int32 {
	order := w.air.order[:0]
	for i := range f.hearers {
		if f.hearers[i].transmitted != 0 {
			order = append(order, int32(i))
		}
	}
	if w.config.RandomTies {
		rank := func(i int32) uint64 { return w.laneRank(w.linkLane(f.From, f.Receptions[i].Node)) }
		slices.SortFunc(order, func(a, b int32) int { return cmp.Compare(rank(a), rank(b)) })
	}
	w.air.order = order
	return order
}

// lossAt returns why a frame does not reach a hearer. It moves the link's burst loss, so call it once.
func (w *World) lossAt(f *frame, i int) loss {
	h := &f.hearers[i]
	if h.cut.reason != trace.NoReason {
		return h.cut
	}
	if f.ack || w.nodes[h.link.to].up { // a node that is down would miss the packet on a clear channel too
		switch outcome, other := w.air.medium.Outcome(&f.Receptions[i]); outcome {
		case radio.HalfDuplex:
			return loss{trace.HalfDuplex, other}
		case radio.Collision:
			return loss{trace.Collision, other}
		}
	}
	w.exposeChanges(h.link.Changes())
	if fate := h.link.Impair(f.of.key, uint32(f.of.try), f.ack); fate != netmodel.Arrives {
		w.expose(h.link.Faults().Lose...) // the event names only one of them
		return loss{reasons[fate], w.latestFault(h.link.Faults().Lose)}
	}
	return loss{}
}

// lossAtPeer is lossAt for the one node that a frame is meant for. It also returns the node's index
// among the hearers, or −1.
func (w *World) lossAtPeer(f *frame, peer sim.NodeID) (loss, int) {
	if f.absence.reason != trace.NoReason {
		return f.absence, -1
	}
	i := f.indexOf(peer)
	return w.lossAt(f, i), i
}

// addLossCause adds the cause of a loss, if it has one, to the causes of the next event.
func (w *World) addLossCause(l loss) {
	if l.cause != 0 {
		w.event.Because = append(w.event.Because, l.cause)
	}
}

// receive passes the copy of a hearer to its node.
func (w *World) receive(f *frame, i int) {
	r, e := &f.Receptions[i], w.clone(f.of.envelope)
	addHop(e, r.Node, 0)
	signal := mesh.Signal{Radio: true, RSSI: int32(r.Level), SNR: int32(r.Level - w.air.Noise)}
	w.input(r.Node, mesh.Input{Kind: mesh.Arrive, Envelope: e, From: f.From, Signal: signal}, f.hearers[i].transmitted)
}

// loseCopy drops the copy of a hearer.
func (w *World) loseCopy(f *frame, i int, lost loss) {
	h := &f.hearers[i]
	h.link.CountLoss()
	w.fill(f.of.envelope)
	w.event.Path = append(w.path, h.link.to)
	w.addLossCause(lost)
	if lost.reason == trace.Corrupt { // the receiver detects it
		w.dropByRadio(h.link.to, f.From, lost.reason, h.transmitted)
	} else {
		w.dropByRadio(f.From, h.link.to, lost.reason, h.transmitted)
	}
}

// endUnicast ends one try of a unicast frame.
func (w *World) endUnicast(f *frame) {
	o, acked := f.of, w.air.Retries > 0
	lost, i := w.lossAtPeer(f, o.peer())
	if p := &w.nodes[o.peer()]; lost.reason == trace.NoReason && !p.up {
		if lost.reason = trace.NodeIsDown; p.crashCause() != netmodel.NoFault {
			lost.cause = w.faultBegin(p.crashCause())
		}
	}
	carried := i >= 0 && f.hearers[i].transmitted != 0
	if lost.reason == trace.NoReason {
		if acked {
			w.exposeRadio(w.nodes[o.peer()].radio, func(node sim.NodeID) bool { return node == f.From })
		}
		answered := acked && w.acknowledge(f)
		if o.arrived = true; carried {
			w.receive(f, i)
		}
		if !answered {
			w.retry(o, f)
		}
		return
	}
	again := w.triesAgain(o)
	if acked {
		w.recordMiss(f, o.peer(), lost, carried && again)
	}
	switch {
	case again:
		o.waits = o.waits || carried
	case !carried:
		w.addLossCause(lost)
		w.dropWaiting(o, lost.reason)
	case lost.reason == trace.NodeIsDown:
		w.receive(f, i) // which drops it at the node
	default:
		w.loseCopy(f, i, lost)
	}
	w.retry(o, f)
}

// endAck ends an acknowledgement.
func (w *World) endAck(f *frame) {
	sender := f.of.radio.node
	if lost, _ := w.lossAtPeer(f, sender); lost.reason != trace.NoReason {
		w.recordMiss(f, sender, lost, false)
		w.retry(f.of, f)
	} else {
		w.space(f)
		w.finish(f.of)
	}
}

// space begins the sender's inter-frame spacing, at the end of its frame or of the acknowledgement.
func (w *World) space(f *frame) {
	f.of.radio.idleAt = f.End.Add(w.air.SpacingAfter(f.of.envelope.Size))
}

// recordMiss records that a frame did not reach its peer. returns says that its copy waits at the
// sender again.
func (w *World) recordMiss(f *frame, peer sim.NodeID, lost loss, returns bool) {
	p := trace.Payload{ID: f.of.envelope.ID, Reason: lost.reason, Ack: f.ack}
	if returns {
		p.Copies, p.Path = 1, append(w.pathOf(f.of.envelope), peer)
	}
	w.addLossCause(lost)
	w.emitFact(trace.Event{Kind: trace.RadioMissed, Node: f.From, Peer: peer, Payload: p}, f.ID)
}

func (w *World) triesAgain(o *outgoing) bool { return o.try < w.air.Retries && !o.abandoned }

// retry starts the next try of a unicast envelope, or the next envelope, once the wait for an
// acknowledgement is over. f is the try's frame or its failed acknowledgement, which ends now.
func (w *World) retry(o *outgoing, f *frame) {
	switch c, t := w.air, o.radio; {
	case f.ack:
		t.idleAt = max(t.idleAt, f.End.Add(c.Slot))
	case c.Retries > 0:
		t.idleAt = max(t.idleAt, f.End.Add(c.AckTimeout()))
	}
	if !w.triesAgain(o) {
		w.finish(o)
		return
	}
	o.try, o.senses, o.committed = o.try+1, 0, false
	w.backOff(o)
}
