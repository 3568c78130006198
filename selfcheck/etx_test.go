package selfcheck_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/selfcheck"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// The shortcut is bad at first, then clean, then bad only in the reverse direction, and then follows a profile.
const changingShortcut = `
topology = { kind = "ring", nodes = 3 }
links = [{ between = ["n0", "n1"], loss = "40%" }]
fault = [
  { kind = "link_set", links = ["n0-n1"], at = "1s", set = { loss = "0%", latency = "9ms" } },
  { kind = "link_set", links = ["n1->n0"], at = "2s", until = "3s", set = { corrupt = "60%" } },
  { kind = "link_set", links = ["n0-n1"], at = "3200ms", set = { latency = { profile = { file = "p.csv" } } } },
  { kind = "link_set", links = ["n0-n1"], at = "3600ms", set = { loss = "1%" } },
]
traffic = [{ from = "n0", to = "n1", interval = "1s", start = "900ms", arrivals = "periodic" }]
[routing]
metric = "etx"
hello_interval = "50ms"
advertise_interval = "200ms"
`

func TestETXFollowsFaults(t *testing.T) {
	for _, strategy := range []string{"shortest_path", "link_state", "distance_vector"} {
		s := scenariotest.MustParse(t, changingShortcut+"strategy = '"+strategy+"'", "p.csv", "time,loss\n0s,10%\n1s,70%\n3s,20%\n")
		s, err := load.With(s, scenarios.WithSet("duration=4s"))
		require.NoError(t, err)
		c, found, _ := oracle.Examine(s, selfcheck.Oracles(), oracle.Options{})
		require.Zero(t, found, strategy)
		var hops []sim.NodeID
		for _, e := range c.Events {
			if e.Kind == trace.EnvelopeTransmitted && e.Node == 0 && !record.IsRouting(&e) {
				hops = append(hops, e.Peer)
			}
		}
		require.Equal(t, []sim.NodeID{2, 1, 2, 1}, hops, strategy)
	}
}

func TestHopsIgnoreLatencyAndLoss(t *testing.T) {
	for _, strategy := range []string{"shortest_path", "link_state", "distance_vector"} {
		s := scenariotest.MustParse(t, changingShortcut+"strategy = '"+strategy+"'", "p.csv", "time,loss\n0s,10%\n1s,20%\n")
		s, err := load.With(s, scenarios.WithSet("duration=4s", "routing.metric=hops", "link.latency=1ms", "links[0].latency=20ms"))
		require.NoError(t, err)
		c, found, _ := oracle.Examine(s, selfcheck.Oracles(), oracle.Options{})
		require.Zero(t, found, strategy)
		require.EqualValues(t, 1, c.Result.Metrics.Traffic.Hops.Max, strategy)
	}
}
