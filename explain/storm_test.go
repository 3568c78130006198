package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

const stormRing = `version = 5
duration = "60ms"
topology = { kind = "ring", nodes = 5 }
link.latency = { uniform = ["4ms", "6ms"] }
mesh.max_in_flight = 100
traffic = [{ from = "n0", to = "n2", interval = "5ms", arrivals = "periodic" }]
`

// stormNode answers every packet with a request to each neighbour.
type stormNode struct {
	env  world.NodeEnv
	flow string
}

func (n *stormNode) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Submit:
		out.Send(in.Envelope, n.env.Neighbours[:1])
	case mesh.Arrive:
		out.Deliver(in.Envelope)
		for _, to := range n.env.Neighbours {
			e := n.env.Author.Compose(now, "RREQ", to, 24)
			e.Flow.Name = n.flow
			out.Send(e, []sim.NodeID{to})
		}
	}
}

func TestStormEndsWithAVerdict(t *testing.T) {
	for _, flow := range []string{"", "t1"} {
		o := scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return &stormNode{env, flow}, nil }}
		s := mustLoad(t, stormRing)
		r := mustRun(t, s, o)
		require.Equal(t, scenarios.Failed, r.Verdict)
		assert.Regexp(t, `^a packet storm at [\d.]+ms: more than 100 packets .*"RREQ".*mesh.max_in_flight`, explain.FirstFailure(r).Value)

		s.Wire.MaxInFlight = 100_000
		assert.True(t, mustRun(t, s, o).ReachedEnd)
	}
}

func TestHeavyTrafficIsNoStorm(t *testing.T) {
	s := mustLoad(t, `version = 5
duration = "100ms"
topology = { kind = "full", nodes = 5 }
link.latency = "40ms"
routing.strategy = "flood"
mesh.max_in_flight = 10
traffic = [{ from = "n0", to = "n2", rate = "1000/s" }]`)
	r := mustRun(t, s, scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }})
	assert.True(t, r.ReachedEnd)
	assert.Greater(t, r.Metrics.Copies.InFlight, int64(100))
	assert.Empty(t, r.WholeNodes, "a wrapper keeps the built-in routing")
}
