package world

import "meshsim/clock"

// scansPerStep limits how many queued events a lookahead examines, so that its cost grows only with the run.
const scansPerStep = 4

// LatestCertainEvent returns a late instant before a limit at which an event is certain to happen,
// or 0 if it knows none. Expectations use it to skip evaluations that nobody reads.
func (w *World) LatestCertainEvent(limit clock.Time) (latest clock.Time) {
	if w.scannedAhead > scansPerStep*w.Steps() {
		return 0
	}
	w.scannedAhead += uint64(w.engine.Len())
	w.engine.Each(func(t clock.Time, e *event) {
		isCertain := e.kind == timer || e.kind == sourceAct // these are never cancelled
		if isCertain && t < limit {
			latest = max(latest, t)
		}
	})
	return latest
}
