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
	"meshsim/trace"
)

// learner routes to the neighbours whose beacon it has heard. Its bug is to ignore node 0.
type learner struct {
	neighbours []sim.NodeID
	heard      map[sim.NodeID]bool
	buggy      bool
}

func (*learner) Types() []string { return []string{"BEACON"} }

func (l *learner) Take(_ *mesh.Context, _ *mesh.Envelope, from sim.NodeID) trace.Reason {
	l.heard[from] = from != 0 || !l.buggy
	return trace.NoReason
}

func (l *learner) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		c.Wake(3*time.Second, 0)
	case mesh.Timer:
		c.SendControl("BEACON", mesh.NewBytes([]byte{1}), l.neighbours)
	}
}

func (l *learner) Next(_ mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if l.heard[e.Destination] {
		return append(buf, e.Destination)
	}
	return buf
}

func withLearners(s *schema.Scenario, buggy bool) *schema.Scenario {
	return assemble.WithNodes(s, scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &learner{env.Neighbours, map[sim.NodeID]bool{}, buggy}, nil
	}})
}

func TestShrinkingLeavesACustomProtocolTimeToLearn(t *testing.T) {
	t.Parallel()
	for _, check := range []string{"routing.converged", "traffic.lost == 0"} {
		s := loadText(t, `version = 5
duration = "8s"
topology = { kind = "full", nodes = 5 }
traffic = [{ rate = "5/s", start = "4s" }]
expect = [{ at_end = "`+check+`" }]`)
		small, err := Shrinker{}.Shrink(withLearners(s, true))
		require.NoError(t, err)
		assert.Len(t, nodeIDs(small.Scenario), 2, check)
		fixed := must(run.Run(withLearners(small.Scenario, false), scenarios.Options{}))
		assert.Equal(t, scenarios.Passed, fixed.Verdict, "%s", small.Scenario.TOML())
	}
}

func TestLearningTimeGuardsEachFlowAndFault(t *testing.T) {
	s := loadText(t, `version = 5
duration = "40s"
topology = { kind = "full", nodes = 3 }
traffic = [{ rate = "1/s" }, { rate = "1/s", start = "10s" }]
fault = [{ kind = "crash", nodes = "n1", at = "22s" }]`)
	for change, want := range map[string]struct{ plain, modelled bool }{
		"fault=[]":             {true, true},
		"traffic[1].start=20s": {true, true},
		"traffic[1].start=0s":  {false, false},
		"fault[0].at=30s":      {false, true},
		"duration=30s":         {false, true},
	} {
		candidate := must(load.With(s, scenarios.WithSet(change)))
		assert.Equal(t, want.plain, learningTime{s, s.Duration, false}.remainsIn(candidate), change)
		assert.Equal(t, want.modelled, learningTime{s, s.Duration, true}.remainsIn(candidate), change)
	}
}
