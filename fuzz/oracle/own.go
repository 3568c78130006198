package oracle

import (
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// These methods let custom oracles do more than read the fields of a Case.

// Cite describes an event of the run and marks it as the violating event.
func (c *Case) Cite(e *trace.Event) string { return c.cite(e) }

// Run runs a variant of the scenario for comparison, such as one without faults. If that run fails,
// so does the case.
func (c *Case) Run(s *scenarios.Scenario, o scenarios.Options) *scenarios.Result {
	return c.run((*schema.Scenario)(s), o)
}
