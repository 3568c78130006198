package campaign

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/swarm"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

func TestAimedRunsReachNewSituations(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	before, after := 0, 0
	for seed := range sim.Seed(5) {
		steer := newSteering(swarm.NewInjector(seed).Choose)
		first, _, _ := oracle.Examine(swarm.CloseUp(seed, 0), nil, oracle.Options{})
		steer.add(first)
		before += len(steer.reached)

		m := steer.rarest(false)
		if m == nil { // no node has met another
			continue
		}
		s := swarm.NewInjector(seed).Inject(m.scenario, m.at, m.mesh.Nodes[m.node].ID, m.mesh.Nodes[m.peer].ID)
		require.Len(t, s.Faults, len(first.Scenario.Faults)+1)
		at := clock.Time(s.Faults[len(s.Faults)-1].At - 1)
		second, found, _ := oracle.Examine(s, nil, oracle.Options{})
		require.Empty(t, found)
		assert.True(t, slices.ContainsFunc(second.Events, func(e trace.Event) bool { return e.T == at }), "the fault follows an event at once")
		steer.add(second)
		after += len(steer.reached)
	}
	assert.Greater(t, after, before)
}
