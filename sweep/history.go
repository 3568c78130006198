package sweep

import "maps"

// history is what a journal holds for a plan.
type history struct {
	runs    map[runKey]*Run
	foreign map[runKey]bool // made by other releases

	// suspended are the runs from before a restart that was only a precaution. Reuse can
	// restore them until a sweep finishes or a repeated run differs.
	suspended map[runKey]*Run
}

// transition says what becomes of the earlier lines of a journal.
type transition struct {
	Suspend bool `json:"suspend,omitempty"` // with Restart: they can still be restored
	Restart bool `json:"restart,omitempty"` // they no longer count
	Restore bool `json:"restore,omitempty"` // the suspended runs count again
	Retire  bool `json:"retire,omitempty"`  // the suspended runs can no longer be restored
}

func (h history) apply(t transition) {
	switch {
	case t.Suspend:
		maps.Copy(h.suspended, h.runs)
	case t.Restore:
		maps.Copy(h.runs, h.suspended)
		clear(h.suspended)
	case t.Restart || t.Retire:
		clear(h.suspended)
	}
	if t.Restart {
		clear(h.runs)
		clear(h.foreign)
	}
}

func (h history) add(key runKey, r *Run) {
	if old := h.suspended[key]; old != nil && !old.equal(r) { // the code did change
		clear(h.suspended)
	}
	delete(h.suspended, key)
	h.runs[key] = r
}
