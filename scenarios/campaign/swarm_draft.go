package campaign

import (
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// inFullEvery is how often a campaign takes a scenario the whole way that a user's file goes:
// written, read, linted and hashed. That tests these steps, but takes as long as a short run.
const inFullEvery = 10

func takenInFull(seed sim.Seed) bool { return seed%inFullEvery == 0 }

// draft is a drawn scenario as a Go literal, in which zero stands for the default.
type draft struct {
	scenario *scenarios.Scenario
	file     string // its name in messages
}

// finish returns the scenario of a draft. Its values are the same either way.
func (c *Campaign) finish(d draft) *scenarios.Scenario {
	if takenInFull(d.scenario.Seed) || len(c.Oracles) > 0 {
		return d.readBack()
	}
	return d.filledIn()
}

// readBack returns the scenario as it is read from its text.
func (d draft) readBack() *scenarios.Scenario {
	return must(scenarios.LoadBytes(d.scenario.TOML(), d.file))
}

// filledIn is readBack without the text: problems have no line numbers, and it is left to the
// run to validate the scenario.
func (d draft) filledIn() *scenarios.Scenario {
	s := (*schema.Scenario)(d.scenario).WithDefaults()
	*s.Origin() = schema.Origin{Name: d.file, Dir: ".", Decoded: true, Parsed: s.Origin().Parsed, Linted: &schema.Linted{}}
	return (*scenarios.Scenario)(s)
}
