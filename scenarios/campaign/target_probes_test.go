package campaign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

// towards routes along a line of up to ten nodes.
type towards struct {
	self   sim.NodeID
	probes *int64
}

func (p towards) Next(_ mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.IsProbe() {
		*p.probes++
	}
	if e.Destination < p.self {
		return append(buf, p.self-1)
	}
	return append(buf, p.self+1)
}

// probedLine turns off local_state, so that a custom policy's routes are probed again after every event.
func probedLine(t *testing.T, text string) (s *schema.Scenario, probes *int64) {
	t.Helper()
	probes = new(int64)
	policy := func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return towards{env.Self, probes}, nil }
	s, err := load.Bytes([]byte(`version = 5
duration = "20s"
routing.max_hops = 16
routing.local_state = false
link.latency = "1ms"
topology = { kind = "line", nodes = 10 }
traffic = [{ from = "n0", to = "n9", arrivals = "periodic", interval = "53ms" }]
`+text), "line.toml")
	require.NoError(t, err)
	return assemble.WithNodes(s, scenarios.Options{NewPolicy: policy}), probes
}

func TestHeavyProbingIsNotedAndCharged(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s, probes := probedLine(t, `expect = [{ always = "routing.converged" }, { at_end = "traffic.delivered == 0" }]`)
	var notedAt []int64
	r := must(run.Run(s, scenarios.Options{OnNote: func(_, note string) {
		assert.Contains(t, note, "route checks make this run slow")
		notedAt = append(notedAt, *probes)
	}}))
	require.Len(t, notedAt, 1)
	assert.InDelta(t, 1_050_000, notedAt[0], 50_000)
	assert.Equal(t, int64(r.Events)+(*probes-250_000)/2, new(target).outcomeOf(r).Events)
	assert.Equal(t, 1, Repairer{Attempts: 1, Events: 50_000}.Repair(s, r).Runs, "built-in nodes are still tried")
}

func TestRepairAbandonsRerunThatProbesHeavily(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s, probes := probedLine(t, `adversary = [{ nodes = "n4", behaviour = "blackhole" }]
expect = [{ always = "routing.honest.converged" }]`)
	failed := must(run.Run(s, scenarios.Options{OnNote: func(_, note string) { t.Error(note) }}))
	repair := Repairer{Events: 100_000}.Repair(s, failed)
	assert.Empty(t, repair.Causes, "an abandoned run is no pass")
	assert.False(t, repair.Done)
	assert.InDelta(t, 490_000, *probes, 40_000, "a whole run without the adversary takes over a million")
}

// With one attacker, the expectation fails even if that is harmless. The run that shows this probes heavily.
func TestAnAbandonedControlDoesNotShrinkAnAttack(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s, _ := probedLine(t, `adversary = [{ nodes = ["n1", "n2"], behaviour = "blackhole" }]
expect = [{ always = "routing.honest.converged" }, { name = "all arrive", at_end = "traffic.lost == 0 and len(honest) == 8" }]`)
	s.Duration = 6 * time.Second
	id := failure.Identity{Kind: failure.Expectation, Name: "all arrive"}
	limited := &target{recorded: failure.Recorded{Identity: id}, expectation: id, maxProbeCost: 1}
	found, fails := limited.run(s, scenarios.Options{})
	require.True(t, fails)
	shrunk := Shrinker{Attempts: 20}.shrinkAttack(s, found, limited, s)
	assert.Equal(t, 2, shrunk.Attack.Nodes)
	assert.EqualValues(t, 1, limited.maxProbeCost)
}
