package world

import (
	"meshsim/clock"
	"meshsim/internal/core/lookahead"
)

type eventsAhead = lookahead.Func

// scansPerStep limits how many queued events a lookahead examines, so that its cost grows only with the run.
const scansPerStep = 4

func (w *World) newLookahead() lookahead.Func {
	var scanned uint64
	return func(limit clock.Time) (latest clock.Time) {
		if scanned > scansPerStep*w.Steps() {
			return 0
		}
		scanned += uint64(w.engine.Len())
		w.engine.Each(func(t clock.Time, e *event) {
			if isCertain := e.kind == timer || e.kind == sourceAct; isCertain && t < limit { // these are never cancelled
				latest = max(latest, t)
			}
		})
		return latest
	}
}
