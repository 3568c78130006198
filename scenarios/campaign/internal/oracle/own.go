package oracle

import (
	"meshsim/scenarios"
	"meshsim/trace"
)

// What oracles of a user's own need besides the fields of a Case.

// Cite puts an event of the run into words, and names it as what the oracle objects to.
func (c *Case) Cite(e *trace.Event) string { return c.cite(e) }

// Run runs a variant of the scenario, such as one without its faults, to compare it. If that
// run fails, so does the case.
func (c *Case) Run(s *scenarios.Scenario, o scenarios.Options) *scenarios.Result { return c.run(s, o) }
