package meshtest

import (
	"pgregory.net/rapid"

	"meshsim/fuzz/nemesis"
	"meshsim/internal/testcache"
	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Faults draws faults for the nodes and links of a scenario, simple ones first. They begin
// in the first third of the run and end by the second. They have no names, so that a run
// calls them f1, f2, … by their place in the scenario. A generated fault may miss all traffic,
// so only the faults that the scenario had at the first call must act.
func Faults(s *scenarios.Scenario) *rapid.Generator[schema.Fault] {
	if origin := (*schema.Scenario)(s).Origin(); origin.WrittenFaults == nil {
		origin.WrittenFaults = append([]schema.Fault{}, s.Faults...)
	}
	return rapid.Custom(func(t *rapid.T) schema.Fault {
		testcache.DependOnRapid()
		m, err := topology.New((*schema.Scenario)(s))
		if err != nil {
			t.Fatalf("meshtest: can't generate faults, because the scenario's topology is invalid: %v", err)
		}
		kind := rapid.IntRange(0, len(faultKinds)-1).Draw(t, "kind")
		seed := sim.Seed(gen.Uniform(t, 1024, "fault")<<10 | gen.Uniform(t, 1024, "fault"))
		return nemesis.Single(m, s.Duration, seed, faultKinds[kind:])
	})
}

// faultKinds are those of fuzz.kinds that Faults draws, simple ones first. The last suits any mesh.
var faultKinds = []string{"link_down", "loss", "delay", "hold", "crash_keep_state", "crash_lose_state", "partition_twoway", "pause"}
