package scenarios_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

// requireHolds runs a scenario, and requires that its invariants and the expressions hold at the end.
func requireHolds(t *testing.T, text string, atEnd ...string) {
	t.Helper()
	for _, expression := range atEnd {
		text += fmt.Sprintf("[[expect]]\nat_end = %q\n", expression)
	}
	s, err := scenarios.LoadBytes([]byte("version = 1\nname = \"defence\"\n"+text), "defence.toml")
	require.NoError(t, err)
	r, err := s.Run(scenarios.Options{})
	require.NoError(t, err)
	for _, i := range r.Invariants {
		require.NotEqual(t, scenarios.Failed, i.Verdict, "%s: %s", i.Name, i.Detail)
	}
	for i, x := range r.Expectations {
		require.Equal(t, scenarios.Passed, x.Verdict, atEnd[i])
	}
}

// detectedRing has a flow from n0 to n2 from 10 s on, and an ideal detector.
const detectedRing = `duration = "20s"
topology = { kind = "ring", nodes = 6 }
link = { latency = "10ms" }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", start = "10s", count = 50 }]
[[action]]
at = "0s"
node = "honest"
kind = "block"
peer = "adversaries"
`

const blackholeAtN1 = "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"blackhole\"\n"

func TestBlockRoutesAroundAdversaries(t *testing.T) {
	t.Parallel()
	for _, strategy := range []string{"shortest_path", "link_state", "distance_vector", "flood", "gossip"} {
		for _, auto := range []string{"none", "all"} {
			t.Run(strategy+"/"+auto, func(t *testing.T) {
				settings := fmt.Sprintf("[routing]\nstrategy = %q\n[handshake]\nauto = %q\n", strategy, auto)
				requireHolds(t, detectedRing+blackholeAtN1+settings, "traffic.delivered == 50", "all(honest, trust(#, 'n1') == 'blocked')")
			})
		}
	}
}

func TestBlockLifetime(t *testing.T) {
	t.Parallel()
	const (
		crash    = "[[fault]]\nkind = \"crash\"\nnodes = \"honest\"\nat = \"2s\"\nuntil = \"3s\"\nlose = %q\n"
		override = "[[action]]\nat = \"2s\"\nnode = %q\nkind = \"override\"\npeer = \"n1\"\n"
		outage   = "[[fault]]\nkind = \"isolate\"\nnodes = \"n1\"\nat = \"2s\"\nuntil = \"3s\"\n"
	)
	for _, c := range []struct {
		name, text, level string
		delivered         int
	}{
		{"no adversary", "", "unknown", 50},
		{"override", blackholeAtN1 + fmt.Sprintf(override, "honest"), "probing", 0},
		{"override at one neighbour", blackholeAtN1 + fmt.Sprintf(override, "n0"), "probing", 50},
		{"link outage", blackholeAtN1 + outage, "blocked", 50},
		{"crash", blackholeAtN1 + fmt.Sprintf(crash, "nothing"), "blocked", 50},
		{"crash that loses state", blackholeAtN1 + fmt.Sprintf(crash, "state"), "unknown", 0},
		{"crash that loses identity", blackholeAtN1 + fmt.Sprintf(crash, "identity"), "unknown", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			requireHolds(t, detectedRing+c.text, fmt.Sprintf("traffic.delivered == %d", c.delivered), fmt.Sprintf("trust('n0', 'n1') == '%s'", c.level))
		})
	}
}
