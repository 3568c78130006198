package campaign

import (
	"slices"

	"meshsim/scenarios/build"
	"meshsim/scenarios/internal/control"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// verifier returns control.Search.Verify for a failure, or nil if seeds are too costly to repeat.
// A seed may go on to fail another check that the report already has.
func (c *Campaign) verifier(f *Failure, all []Failure) func(control.Repair) (bool, int64) {
	const maxSeeds = 4
	if s := (*schema.Scenario)(c.Scenario); c.generatesAdversaries() || build.HasPrograms(s) || build.HasHosts(s) {
		return nil
	}
	isOtherProblem := func(name string) bool {
		return name != f.id.Name && slices.ContainsFunc(all, func(other Failure) bool { return other.id.Name == name })
	}
	return func(repair control.Repair) (passes bool, events int64) {
		repaired := &Campaign{
			Scenario: repair.Of(c.Scenario), Faults: true, FaultKinds: c.FaultKinds,
			MaxEvents: c.MaxEvents, Stop: c.Stop, OnNote: func(string) {},
		}
		for _, seed := range f.Seeds[:min(len(f.Seeds), maxSeeds)] {
			o, err := repaired.runSeed(repaired.underFaults, sim.Seed(seed))
			for _, t := range o.trials {
				for _, r := range t.results {
					events += int64(r.Events)
				}
			}
			if err != nil || o.failed.Signature != "" && !isOtherProblem(o.failed.ID.Name) {
				return false, events
			}
		}
		return true, events
	}
}
