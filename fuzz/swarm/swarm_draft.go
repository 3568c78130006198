package swarm

import (
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Draft is a generated scenario as a Go value, in which zero means the default.
type Draft struct {
	swarm *swarm
	file  string // file name for error messages
}

// Seed returns the seed of the scenario.
func (d Draft) Seed() sim.Seed { return d.swarm.s.Seed }

// ReadBack writes the scenario as TOML and parses it again.
func (d Draft) ReadBack() *scenarios.Scenario {
	asGiven := *(*schema.Scenario)(d.swarm.s)
	asGiven.Origin().WritesGivenKeys = true // a crash of custom nodes needs its lose
	return must(scenarios.LoadBytes(asGiven.TOML(), d.file))
}

// FilledIn is like ReadBack, but skips the TOML round trip. Errors have no line numbers, and
// validation is left to the run.
func (d Draft) FilledIn() *scenarios.Scenario {
	s := (*schema.Scenario)(d.swarm.s).WithDefaults()
	o := s.Origin() // it also records which keys were omitted
	o.Name, o.Dir, o.Decoded, o.Linted = d.file, ".", true, &schema.Linted{}
	return (*scenarios.Scenario)(s)
}
