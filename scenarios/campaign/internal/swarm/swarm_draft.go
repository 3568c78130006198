package swarm

import (
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Draft is a drawn scenario as a Go literal, in which zero stands for the default.
type Draft struct {
	scenario *scenarios.Scenario
	file     string // its name in messages
}

// Seed returns the seed of the scenario.
func (d Draft) Seed() sim.Seed { return d.scenario.Seed }

// ReadBack returns the scenario as it is read from its text.
func (d Draft) ReadBack() *scenarios.Scenario {
	return must(scenarios.LoadBytes(d.scenario.TOML(), d.file))
}

// FilledIn is readBack without the text: problems have no line numbers, and it is left to the
// run to validate the scenario.
func (d Draft) FilledIn() *scenarios.Scenario {
	s := (*schema.Scenario)(d.scenario).WithDefaults()
	*s.Origin() = schema.Origin{Name: d.file, Dir: ".", Decoded: true, Parsed: s.Origin().Parsed, Linted: &schema.Linted{}}
	return (*scenarios.Scenario)(s)
}
