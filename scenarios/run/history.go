package run

import (
	"meshsim/scenarios/history"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// watchHistory adds the check that the scenario's [history] selects. If nodes might record
// operations that nothing checks, it watches for those instead.
func (r *execution) watchHistory(config *world.Config) {
	switch {
	case r.Scenario.History != nil:
		config.Checks = append(config.Checks, history.BuiltIn(r.Scenario.History.Model, r.Mesh.IDs()))
	case !history.Checked(config.Checks) && (r.Programs != nil || r.commands != nil || r.userCode.ChangesNodes()):
		config.Sinks = append(config.Sinks, &r.unchecked)
	}
	for _, check := range config.Checks {
		if c, ok := check.(interruptibleCheck); ok {
			c.StopWhen(r.stopRequested)
		}
	}
}

// interruptibleCheck is a check whose Result may take long, such as that of a history.
type interruptibleCheck interface{ StopWhen(stop func() bool) }

// uncheckedHistory notices operations in a run without a model, which must not seem to pass.
type uncheckedHistory struct{ recorded bool }

// Emit implements trace.Sink.
func (u *uncheckedHistory) Emit(e *trace.Event) { u.recorded = u.recorded || history.IsEntry(e) }

func (u *uncheckedHistory) results() []trace.Invariant {
	if !u.recorded {
		return nil
	}
	return []trace.Invariant{{
		Name: history.Invariant, Verdict: Vacuous,
		Detail: "nodes recorded operations, but no model checks them; set history.model, or use history.Linearizable in Go",
	}}
}
