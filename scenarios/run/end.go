package run

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// watchEnd adds Options.AtEnd to the checks, and remembers those that wait for the end.
func (r *execution) watchEnd(c *world.Config) {
	if r.Options.AtEnd != nil {
		n := len(c.Checks) // the slice is the user's, so append must copy it
		c.Checks = append(c.Checks[:n:n], trace.NewEndCheck(assemble.AtEndName, nil, r.Options.AtEnd))
	}
	for _, check := range c.Checks {
		if e, ok := check.(trace.EndChecker); ok {
			r.endChecks = append(r.endChecks, e)
		}
	}
}

// checkEnd runs the final checks. It skips them if the run was cut short, because they would
// report unfinished work. Such a run never passes.
func (r *execution) checkEnd(reached world.Stop) {
	if r.stopped || reached == world.Stuck || r.programFailure() != "" || r.Options.FailFast && len(r.failures) > 0 {
		return
	}
	for _, check := range r.endChecks {
		check.RunEnded(r.world.Now())
	}
}
