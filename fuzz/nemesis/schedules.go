package nemesis

import "meshsim/scenarios/schema"

// Schedule is a way to add faults that needs no earlier run to aim at. It returns the generator's
// scenario with those faults, or nil if the model allows none.
type Schedule func(*Generator, Hints) *schema.Scenario

// Hints help a schedule to place its faults. Each may be nil.
type Hints struct {
	Load   Load             // of a run without faults
	Random *schema.Scenario // from RandomFaults
}

// Schedules lists every Schedule, simple ones first.
var Schedules = []Schedule{CutAlone, RandomFaults, CutAmongFaults, SustainedFaults, LinkStorm, CutAfterStorm, CutAfterRestarts}

// RandomFaults adds a few faults at random times.
func RandomFaults(g *Generator, _ Hints) *schema.Scenario { return g.Schedule() }

// SustainedFaults adds faults of a few kinds that recur.
func SustainedFaults(g *Generator, _ Hints) *schema.Scenario { return g.Sustained() }

// LinkStorm makes adjacent links go down often.
func LinkStorm(g *Generator, h Hints) *schema.Scenario { return g.Storm(h.Load) }

// CutAlone stops a link for good.
func CutAlone(g *Generator, h Hints) *schema.Scenario { return g.CutBusyLink(nil, h.Load) }

// CutAmongFaults stops a link for good, in addition to the random faults.
func CutAmongFaults(g *Generator, h Hints) *schema.Scenario { return g.CutBusyLink(h.Random, h.Load) }

// CutAfterStorm stops a link for good, after a storm.
func CutAfterStorm(g *Generator, h Hints) *schema.Scenario { return g.CutAfterStorm(h.Load) }

// CutAfterRestarts stops a link for good, after one of its ends has restarted often.
func CutAfterRestarts(g *Generator, h Hints) *schema.Scenario { return g.CutAfterRestarts(h.Load) }
