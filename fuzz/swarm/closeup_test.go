package swarm

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func TestCloseUpsRestartNodesAndThenSendTraffic(t *testing.T) {
	t.Parallel()
	const seeds = 100
	again := 0
	for seed := range sim.Seed(seeds) {
		s := DraftCloseUp(seed, int(seed%CloseUps)).FilledIn()
		calm, lost, differently := time.Duration(0), map[string]string{}, false
		for _, f := range s.Faults {
			calm = max(calm, f.Until)
			if crash, is := f.Kind.(schema.NodeCrash); is {
				node := crash.Nodes[0]
				differently = differently || lost[node] != "" && lost[node] != crash.Lose
				lost[node] = crash.Lose
			}
		}
		if differently {
			again++
		}
		assert.LessOrEqual(t, calm, s.Duration*2/3, "seed %d", seed)
		assert.True(t, slices.ContainsFunc(s.Traffic, func(t schema.Traffic) bool {
			return t.Start+time.Duration(t.Count)*t.Interval >= calm
		}), "seed %d has no traffic after its faults", seed)
	}
	assert.Greater(t, again, seeds/3, "close-ups in which a node crashes again and loses something else")
}

// The two nodes of this field are recorded at different times, so no range would link them.
func TestAFieldGetsALinkWithinItsSize(t *testing.T) {
	field := DraftCloseUp(777002001127, 2).FilledIn().Topology.Kind.(schema.FieldTopology)
	assert.LessOrEqual(t, field.Range, metres(8*fieldSide))
}
