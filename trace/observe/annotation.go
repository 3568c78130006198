package observe

import (
	"meshsim/clock"
	"meshsim/trace"
)

// Suppress records an envelope_suppressed event.
func (h *Recorder) Suppress(e *trace.Event) {
	e.Kind = trace.EnvelopeSuppressed
	h.Annotate(e)
}

// Annotate records an annotation. It ignores delivery_missed, which the recorder derives itself.
func (h *Recorder) Annotate(e *trace.Event) {
	e.Seq = 0
	if h.backlog != nil {
		kept := e.Clone()
		h.backlog.call(func(later *Recorder) { later.Annotate(&kept) })
		return
	}
	h.annotateBefore(e.T)
	switch e.Kind {
	case trace.EnvelopeSuppressed:
		h.observers.suppress(e)
	case trace.MessageUnsent:
		h.observers.Metrics.onUnsent(e)
	case trace.ConsentDecided:
		h.observers.Metrics.onConsent(e)
	default:
		return
	}
	emitTo(e, h.annotated)
}

// Flush passes on the annotations of the latest instant, which must be over.
func (h *Recorder) Flush() {
	if h.backlog != nil {
		h.backlog.call((*Recorder).Flush)
		return
	}
	h.observers.Metrics.attributePending()
	h.emitMisses()
}

// annotateBefore passes on the annotations that precede an event at time t.
func (h *Recorder) annotateBefore(t clock.Time) {
	m := h.observers.Metrics
	m.before(t)
	if events := m.misses.events; len(events) > 0 && events[0].T < t {
		h.emitMisses()
	}
}

func (h *Recorder) emitMisses() {
	misses := &h.observers.Metrics.misses
	for i := range misses.events {
		emitTo(&misses.events[i], h.annotated)
	}
	misses.events = misses.events[:0]
}

// suppress counts a suppressed transmission as a packet that is created and dropped at once.
func (o *Observers) suppress(e *trace.Event) {
	l, m := o.Ledger, o.Metrics
	l.drops.Counts(e)
	l.created++
	l.dropped++
	l.reasons[e.Reason]++
	if !isApplication(e) {
		m.control.Drops++
	} else if place := l.table.place(&e.ID, uint32(e.ID.Hash())); place >= 0 && m.attributes(e) {
		if e.Reason == trace.HopLimit {
			m.noteDelayedAsker(e)
		}
		m.noteStop(e, l.table.accountAt(place))
		m.attributeLater(e, place)
	}
}

// briefSink is a built-in AnnotatedSink that needs no list of receivers if the hop limit stopped a message for all
// that missed it. Such a list takes longer to make than a short flood takes to run.
type briefSink interface{ ReadsBriefAnnotations() }
