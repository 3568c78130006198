package observe

import (
	"meshsim/sim"
	"meshsim/trace"
)

// Most events of a run come in pairs: a node sends one copy to one neighbour, and the link
// takes it. EmitHop records such a pair with one call. Anything unusual about it, or a sink
// that reads transmissions, makes it two calls of Emit; both ways leave the same records,
// metrics and results of invariants.

// EmitHop is Emit for e, by which a node sends or forwards a single copy, and for the
// envelope_transmitted event that follows from it. It returns the number of the second one,
// and may change e. e.Path must have room for another node, or be copied.
func (h *Recorder) EmitHop(e *trace.Event, t trace.Transmission) uint64 {
	if h.backlog != nil {
		if !fitsEntry(e) {
			return h.emitApart(e, t)
		}
		h.backlog.addHop(e, t)
		h.seq += 2
		return h.seq
	}
	if h.annotated != nil {
		h.annotateBefore(e.T)
	}
	read := len(h.readers[trace.EnvelopeTransmitted]) > 0
	if read || h.seq%checkpointEvery == checkpointEvery-1 || len(e.Because) > 0 || !trace.FitsDigestBuffer(e) {
		return h.emitApart(e, t)
	}
	e.Seq = h.seq + 1
	if !h.observers.hop(e, t) {
		return h.emitApart(e, t)
	}
	h.seq++
	emitTo(e, h.readers[e.Kind])
	if h.digest != nil {
		h.digest.EmitHop(e, t)
	}
	h.seq++
	if h.seq%checkpointEvery == 0 {
		h.Checkpoint(e.T)
	}
	return h.seq
}

// emitApart records the two events of a hop one after the other.
func (h *Recorder) emitApart(e *trace.Event, t trace.Transmission) uint64 {
	cause := h.Emit(e)
	e.Because = e.Because[:0]
	e.BecomeTransmission(t, cause)
	return h.Emit(e)
}

// hop follows both events of a hop, if they are as usual, and reports whether it did.
func (o *Observers) hop(e *trace.Event, t trace.Transmission) bool {
	if o.Metrics.cfg.Outages != nil { // Metrics.onTransmitted must see whether one interrupts this hop
		return false
	}
	o.Metrics.before(e.T)
	l := o.Ledger
	l.current = step{}
	var r *record
	if e.Kind == trace.EnvelopeSent {
		if r = l.launch(e, t.To); r == nil {
			return false
		}
		o.Metrics.onSent(e, r)
		o.Metrics.settle(e, r)
	} else {
		if r = l.pass(e, t.To); r == nil {
			return false
		}
		o.NoRevisit.holds(e) // pass has checked it
	}
	if r.measured {
		if o.Metrics.entries[r.entry].noteHop(len(e.Path), t.Arrive.Sub(t.Start)) {
			o.Metrics.markEdited(r.entry)
		}
	} else if opensSession(e) {
		o.Metrics.opening.noteHop(len(e.Path), t.Arrive.Sub(t.Start))
	}
	o.Metrics.addTransmission(e, t.Header)
	o.Conservation.Evaluations += 2 // the copies that the counts are about are the same
	o.Conservation.seq = e.Seq + 1
	if o.Effects.anyFault() {
		o.Effects.attributeHop(e)
	}
	return true
}

// launch opens the single copy of a new envelope on the link to a node. It returns nil, and
// changes nothing, if the envelope is not new.
func (l *Ledger) launch(e *trace.Event, to sim.NodeID) *record {
	id := e.ID.Hash()
	if l.table.place(&e.ID, uint32(id)) >= 0 {
		return nil
	}
	e.Hint = l.table.begin(&e.ID, uint32(id))
	r := &l.table.records[e.Hint]
	l.created++
	l.begin(r, copyHash(id, extendPath(hashPath(e.Path), to), 0), 1)
	r.marks.addFast(processedAt(e.Node))
	return r
}

// pass moves the copy that a node holds to the link to another one. It returns nil, and
// changes nothing, unless the copy is the first in the envelope's record and new to the
// node.
func (l *Ledger) pass(e *trace.Event, to sim.NodeID) *record {
	r := l.table.hinted(&e.ID, e.Hint)
	if r == nil || e.Injected || len(e.Path) == 1 {
		return nil
	}
	id, path := e.ID.Hash(), hashPath(e.Path)
	held := copyHash(id, path, e.Copy)
	if r.consumed == held || r.copies[0] != held || r.copyCounts[0] != 1 || !r.marks.add(processedAt(e.Node), &l.table.sets) {
		return nil
	}
	l.replace(r, held, copyHash(id, extendPath(path, to), 0), 1)
	return r
}
