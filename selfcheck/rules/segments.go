package rules

import (
	"slices"

	"meshsim/selfcheck/sessionmodel"
	"meshsim/trace"
)

// queueRules are the rules of sessions that queues reports. segments reports the others.
var queueRules = []string{"S5", "S6", "S7", "S8", "S9", "S12", "S15"}

func segments(r *replay) *finding { return r.sessionFinding(false) }
func queues(r *replay) *finding   { return r.sessionFinding(true) }

func (r *replay) sessionFinding(ofQueues bool) *finding {
	parse := func(e *trace.Event) *sessionmodel.Segment { return (*sessionmodel.Segment)(r.anySegment(e)) }
	f := r.Shared("sessions", func() *finding { return sessionmodel.Check(r.Run, parse) })
	if f == nil || slices.Contains(queueRules, f.Rule) != ofQueues {
		return nil
	}
	return f
}
