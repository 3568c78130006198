package expect

import (
	"meshsim/clock"
	"meshsim/trace"
)

// An expectation of the form eventually is decided as soon as it holds, so it can't see what a
// later fault does. That surprises users who meant to test the recovery from that fault.

// noteEarlyPasses marks the expectations that have already passed when a fault begins at t.
func (s *Set) noteEarlyPasses(t clock.Time) {
	isFirst := s.counts[trace.FaultBegin] == 1
	for _, x := range s.all {
		x.noteEarlyPass(t, isFirst)
		// trust.converged alone can't pass early, because it holds only if trust never changes again.
		if x.converged != nil && len(x.cond.names) > 1 {
			x.converged.noteEarlyPass(t, isFirst)
		}
	}
}

func (x *expectation) noteEarlyPass(fault clock.Time, isFirst bool) {
	if x.Form != Eventually || x.verdict != Passed || x.passedBeforeFault {
		return
	}
	x.passedBeforeFault = true
	// Without a deadline, a pass between two faults is probably about the earlier one.
	if fault < x.By || x.By == 0 && isFirst {
		x.untestedFault = fault
	}
}
