package world

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// hub is the recorder of a run, and passes everything to that of the sequel too.
type hub struct {
	*trace.Recorder
	later *trace.Recorder // nil without a sequel
	hop   trace.Event     // a copy for later, since EmitHop may change its event
}

func (h *hub) Emit(e *trace.Event) uint64 {
	if h.later != nil {
		h.later.Emit(e)
	}
	return h.Recorder.Emit(e)
}

// emitLaterHop must precede EmitHop if there is a sequel. A wrapper would add a call to every hop of every run.
func (h *hub) emitLaterHop(e *trace.Event, t trace.Transmission) {
	h.hop = *e
	h.later.EmitHop(&h.hop, t)
}

func (h *hub) both(f func(*trace.Recorder)) {
	f(h.Recorder)
	if h.later != nil {
		f(h.later)
	}
}

func (h *hub) Flush()                  { h.both((*trace.Recorder).Flush) }
func (h *hub) Annotate(e *trace.Event) { h.both(func(r *trace.Recorder) { r.Annotate(e) }) }
func (h *hub) Suppress(e *trace.Event) { h.both(func(r *trace.Recorder) { r.Suppress(e) }) }
func (h *hub) Checkpoint(t clock.Time) { h.both(func(r *trace.Recorder) { r.Checkpoint(t) }) }

func (h *hub) WithMetrics(f func(*trace.Metrics)) {
	h.both(func(r *trace.Recorder) { r.WithMetrics(f) })
}

func (h *hub) Audit(t clock.Time, held int64, fingerprint uint64) {
	h.both(func(r *trace.Recorder) { r.Audit(t, held, fingerprint) })
}

func (h *hub) UnsentStatement(author, receiver sim.NodeID, due clock.Time) {
	h.both(func(r *trace.Recorder) { r.UnsentStatement(author, receiver, due) })
}
