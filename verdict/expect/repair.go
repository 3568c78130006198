package expect

import (
	"fmt"

	"meshsim/clock"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// A failure that is repaired has two windows: one from its beginning, as if it were permanent, and one from its repair.
// With only the second, a slow failover would pass.

// followRepair opens the second window when the first fault of a failure ends at the time of its repair.
// A fault that ends earlier has only waited for a parallel link to take over.
func (s *Set) followRepair(e *trace.Event) {
	if at, isRepaired := s.repairs[e.Name]; !isRepaired || e.Kind != trace.FaultEnd || e.T != at {
		return
	}
	by := opener{fault: e.Name, severity: outage.TemporaryCut, isEnd: true, text: fmt.Sprintf("the fault %q was repaired", e.Name)}
	for _, x := range s.undecided {
		switch at, isRepaired := s.repairs[x.After]; {
		case x.verdict != "" || x.repairedAt == e.T:
		case x.followsAll:
			x.repairedAt = e.T
			s.closeHindsight(e.T)
			x.anyFaultChanged(s, by, e.T)
		case isRepaired && at == e.T && x.begun:
			x.startRepair(s, e.T)
		}
	}
}

// startRepair treats a repair as a recurrence of the fault that ends at once.
func (x *expectation) startRepair(s *Set, t clock.Time) {
	x.expire(s, t)
	if x.verdict != "" {
		return
	}
	if x.hasUncheckedHarm(s) {
		x.spoiled = trueFromTheStart
	}
	x.endless, x.repairedAt = false, t
	x.faultChanged(s, x.After, t, false)
	x.faultChanged(s, x.After, t, true)
}

// awaitsRepair reports whether the run has ended in an unmet window after a repair. The earlier window can't make up for it.
func (x *expectation) awaitsRepair() bool {
	return x.repairedAt != 0 && x.from != clock.Never
}
