package campaign

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// lineRouter reports a route for each of its own messages. With its bug, it turns back at a link that is down.
type lineRouter struct {
	env    world.NodeEnv
	hasBug bool
	down   map[sim.NodeID]bool
}

func (n *lineRouter) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.NeighbourDown, mesh.NeighbourUp:
		n.down[in.From] = in.Kind == mesh.NeighbourDown
	case mesh.Submit:
		to := in.Envelope.Destination
		next, back := n.env.Self+1, n.env.Self-1
		if to < n.env.Self {
			next, back = back, next
		}
		if n.hasBug && n.down[next] && slices.Contains(n.env.Neighbours, back) {
			next = back
		}
		out.Tell(trace.Event{Kind: trace.RouteChanged, Peer: sim.NoNode, Payload: trace.Payload{Destination: to, Next: next}})
		out.Drop(in.Envelope, trace.NoRoute)
	}
}

func lineRouters(hasBug func(world.NodeEnv) bool) scenarios.Options {
	return scenarios.Options{
		NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			return &lineRouter{env: env, hasBug: hasBug(env), down: map[sim.NodeID]bool{}}, nil
		},
		NewChecks: func(names []string) []trace.CheckingSink { return []trace.CheckingSink{trace.NewLoopFree(names)} },
	}
}

func lineWithOutages(t *testing.T) *schema.Scenario {
	s, err := load.Bytes([]byte(`version = 5
duration = "20s"
topology = { kind = "line", nodes = 5 }
traffic = [{ rate = "2/s" }]
fuzz.heal_by = "12s"
fault = [
  { kind = "link_set", links = ["n0<->n1"], set.loss = "5%", at = "1s", until = "12s" },
  { kind = "link_set", links = ["n1<->n2"], set.loss = "5%", at = "1s", until = "12s" },
  { kind = "link_down", links = ["n2<->n3"], at = "6s", until = "11s" },
]`), "line.toml")
	require.NoError(t, err)
	return s
}

func TestLoopShrinksToItsCause(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	firstDraws := map[uint64]bool{} // these identify the original seed
	for name, hasBug := range map[string]func(world.NodeEnv) bool{
		"with any seed": func(world.NodeEnv) bool { return true },
		"on fewer nodes only with another seed": func(env world.NodeEnv) bool {
			draw, isOriginal := env.Draws.Draw(sim.Key{}, 0), len(env.Names) == 5
			if len(firstDraws) < 5 {
				firstDraws[draw] = true
			}
			return isOriginal == firstDraws[draw]
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Shrinker{Attempts: 200}.Shrink(assemble.WithNodes(lineWithOutages(t), lineRouters(hasBug)))
			require.NoError(t, err)
			small := got.Scenario
			assert.Len(t, nodeIDs(small), 3)
			assert.Len(t, small.Faults, 1)

			failed := must(run.Run(small, scenarios.Options{}))
			assert.Equal(t, scenarios.Failed, failed.Verdict)
			require.Len(t, small.Traffic, 2)
			assert.False(t, slices.ContainsFunc(small.Traffic, isListable), "each entry is one message")
			assert.LessOrEqual(t, small.Duration-violationTime(failed, "loop_free"), 2*timeStep)
			assert.Less(t, small.Duration, 3*time.Second)

			fixed := assemble.WithNodes(small, lineRouters(func(world.NodeEnv) bool { return false }))
			assert.Equal(t, scenarios.Passed, must(run.Run(fixed, scenarios.Options{})).Verdict)
		})
	}
}

func TestLoopExceedsOnlyTheDefaultAttempts(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := assemble.WithNodes(lineWithOutages(t), lineRouters(func(world.NodeEnv) bool { return true }))
	for _, limit := range []int{0, 1, 20} {
		c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 1, Attempts: limit}
		_, found, _ := oracle.Examine(s, nil, oracle.Options{})
		f := Failure{Signature: found.Signature, first: s}
		attempts := 0
		c.Stop = func() bool { return attempts > defaultAttempts }
		f.shrunk(c, nil, func(now Shrunk) { attempts = now.Attempts })
		if limit == 0 {
			assert.Greater(t, attempts, defaultAttempts)
		} else {
			assert.Equal(t, limit, attempts)
		}
	}
}

func TestEndingKeepsTheLastFaults(t *testing.T) {
	t.Parallel()
	s := lineWithOutages(t)
	rate := s.Traffic[0].Rate
	steps := (&shrinking{Shrunk: Shrunk{Scenario: s}}).endingSteps()
	require.Len(t, steps, 1)
	steps[0].change(s)
	assert.Equal(t, time.Second, s.Faults[2].At)
	assert.Equal(t, 7*time.Second, s.Fuzz.HealBy)
	assert.Equal(t, 3*rate, s.Traffic[0].Rate)
}

func TestOnlyEqualLinkChangesAreJoined(t *testing.T) {
	t.Parallel()
	s := lineWithOutages(t)
	later := s.Faults[0]
	later.At += time.Second
	s.Faults = append(s.Faults, later)
	joinLinkChanges(s)
	require.Len(t, s.Faults, 3)
	assert.Equal(t, schema.LinkSet{"n0<->n1", "n1<->n2"}, s.Faults[0].Kind.(schema.LinkChange).Links)

	changedLinkSteps(s)[0].change(s)
	assert.Equal(t, schema.LinkSet{"n1<->n2"}, s.Faults[0].Kind.(schema.LinkChange).Links)
}

// A campaign that runs out of attempts saves movement as a list of contacts, from which shrinking must go on.
func TestLoopShrinksWithContactsAlreadyListed(t *testing.T) {
	t.Parallel()
	s := lineWithOutages(t)
	s.Duration, s.Faults, s.Fuzz = 6*time.Second, nil, nil
	topology.SetPlan(s, []topology.PlannedContact{
		{From: "n0", To: "n1", Both: true},
		{From: "n1", To: "n2", Both: true},
		{From: "n2", To: "n3", Both: true, End: 2 * time.Second},
		{From: "n3", To: "n4", Both: true},
	})
	listed, ok := edit.ExplicitPlan(s)
	require.True(t, ok)

	got, err := Shrinker{Attempts: 15}.Shrink(assemble.WithNodes(listed, lineRouters(func(world.NodeEnv) bool { return true })))
	require.NoError(t, err)
	assert.Len(t, nodeIDs(got.Scenario), 3)
	assert.Positive(t, violationTime(must(run.Run(got.Scenario, scenarios.Options{})), "loop_free"))
}
