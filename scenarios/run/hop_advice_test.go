package run_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

type fixedHop sim.NodeID

func (h fixedHop) Next(_ mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return append(buf, sim.NodeID(h))
}

func TestHopLimitAdvice(t *testing.T) {
	t.Parallel()
	const ring = `version = 5
duration = "2s"
topology = { kind = "ring", nodes = 8 }
routing.max_hops = 2
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "1s", count = 1 }]
`
	const (
		cost  = "routing.max_hops = 2 cost 1 of the 1 lost delivery; "
		stale = "raise it if paths need more hops, or else look for stale routes"
		check = `expect = [{ at_end = "traffic.out_of_hops == 0" }]` + "\n"
		flood = check + "routing.strategy = 'flood'\n"
	)
	clockwise := scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return fixedHop((env.Self + 1) % 8), nil
	}}
	for _, c := range []struct {
		options      scenarios.Options
		text, advice string
	}{
		{scenarios.Options{}, "", stale},
		{clockwise, check, stale},
		{clockwise, flood, stale},
		{scenarios.Options{}, flood, "raise it, since some shortest paths need more hops"},
		{
			scenarios.Options{}, flood + `links = [{ between = ["n0", "n3"], loss = "100%" }]`,
			"raise it only if the shortest working paths need more hops",
		},
		{
			scenarios.Options{}, flood + `links = [{ between = ["n0", "n3"], loss = "99.99%" }]`,
			"all shortest paths fit within it, so look for what lost or delayed the packets on those",
		},
		{
			scenarios.Options{}, flood + `links = [{ between = ["n0", "n3"] }]
fault = [{ kind = "link_down", links = ["n0-n3"], at = "0s" }]`,
			"raise it only if the shortest working paths need more hops",
		},
	} {
		s, err := load.Bytes([]byte(ring+c.text), "ring.toml")
		require.NoError(t, err)
		want := run.Notice{Kind: "hop_limit", Text: cost + c.advice}
		assert.Contains(t, run.Measured(scenariotest.Run(t, s, c.options).AllWarnings), want)
	}
}
