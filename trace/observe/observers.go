package observe

import "meshsim/trace"

// Observers is a sink that combines the built-in readers of every event: the ledger and
// those that depend on it. They share one lookup of the envelope and one switch over
// the kind.
type Observers struct {
	Ledger       *Ledger
	Metrics      *Metrics
	Conservation *Conservation
	HopLimit     *HopLimitCheck
	NoRevisit    *NoRevisit
	Effects      *Effects
}

// Emit passes the event to the observers that need it. The ledger comes first, and
// relocates the record of the envelope after all others have seen it.
func (o *Observers) Emit(e *trace.Event) {
	o.Conservation.seq = e.Seq
	o.Metrics.before(e.T)
	kind := e.Kind
	if !kind.OfEnvelope() {
		o.onOther(e)
		return
	}
	l := o.Ledger
	l.current = step{}
	r := l.table.hinted(&e.ID, e.Hint)
	if r == nil || kind == trace.EnvelopeSent {
		r = l.search(e)
	}
	visit := false // whether the node processes the envelope
	switch kind {
	case trace.EnvelopeSent:
		l.onSent(e, r)
		o.Metrics.onSent(e, r)
	case trace.EnvelopeTransmitted:
		l.onTransmitted(e, r)
		o.Metrics.onTransmitted(e, r)
		if e.Copy != 0 {
			o.NoRevisit.datagrams.Track(e.ID.Hash(), e.Type, e.Flow.Name)
		}
	case trace.EnvelopeForwarded: // a node's own sends are counted when links take them
		l.onForwarded(e, r)
		visit = true
	case trace.EnvelopeDelivered:
		l.onDelivered(e, r)
		o.Metrics.onDelivered(e, r)
		o.HopLimit.check(e)
		if !o.NoRevisit.datagrams.IsEmpty() {
			o.NoRevisit.noteDelivery(e)
		}
		visit = true
	case trace.EnvelopeDropped:
		l.onDropped(e, r)
		o.Metrics.onDropped(e, r)
		visit = e.Reason.ByHandler()
	}
	if visit && !o.NoRevisit.holds(e) {
		o.NoRevisit.broken(e)
	}
	if !o.Conservation.holds() {
		o.Conservation.broken(e)
	}
	if o.Effects.anyFault() {
		o.Effects.Emit(e)
	}
	if r.missing != r.contributes || r.open == 0 || l.table.revived {
		o.Metrics.settle(e, r)
		l.table.relocate(e.Hint)
	}
}

// onOther handles an event that is not about an envelope.
func (o *Observers) onOther(e *trace.Event) {
	switch e.Kind {
	case trace.MessageUnsent:
		o.Metrics.onUnsent(e)
		return
	case trace.ConsentDecided:
		o.Metrics.onConsent(e)
		return
	}
	if e.EndsTransfer() {
		o.onTransferEnd(e)
	} else {
		o.Ledger.onOther(e)
	}
	if e.Kind != trace.RadioFrame && e.Kind != trace.RadioMissed {
		o.Metrics.onOther(e)
	} else if e.Copies > 0 {
		if o.Ledger.onRadio(e); !o.Conservation.holds() {
			o.Conservation.broken(e)
		}
	}
	o.Effects.Emit(e)
}
