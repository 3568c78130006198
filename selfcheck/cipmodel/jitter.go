package cipmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// JitterOf returns the most by which jitter and rounding can change a wait.
func JitterOf(wait time.Duration, share schema.Ratio) time.Duration {
	return time.Duration(sim.ScaleHalfUp(uint64(wait), uint64(share), uint64(sim.One))) + 2
}

// fires is like Run.Fires, but also accepts a window that reaches into a pause without an end.
func fires(r *record.Run, node sim.NodeID, set record.Window, wait, jitter time.Duration) record.Window {
	if set.Latest == clock.Never {
		return record.Window{Earliest: set.Earliest, Latest: clock.Never}
	}
	return r.Fires(node, set, wait, jitter)
}

// atResume reports whether an event happens as its node's pause ends. The time of a timer then says nothing about its jitter.
func (r *replay) atResume(e *trace.Event) bool { return r.Clock(e.Node, e).Resumed == e.T }

// showsJitter reports whether the time of a retry should be random. A pause widens its interval even without jitter,
// and a rest hides it.
func (r *replay) showsJitter(e *trace.Event) bool {
	return r.Scenario.Handshake.Jitter > 0 && !r.atResume(e) && !r.Paces()
}

// jitterWatch detects jitter that isn't random.
type jitterWatch struct {
	offset  clock.Time
	repeats int
}

// constant takes the offset of a timer from the middle of its interval, and reports whether four in
// a row were equal. It ignores narrow intervals, so the chance of that is at most 10⁻¹⁵.
func (w *jitterWatch) constant(offset, width clock.Time) bool {
	if width < 1e5 {
		return false
	}
	if w.repeats++; offset != w.offset {
		w.offset, w.repeats = offset, 1
	}
	return w.repeats >= 4
}
