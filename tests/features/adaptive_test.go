package features_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// adaptiveRing has one flow of 50 messages, whose shortest path is n0 → n1 → n2.
const adaptiveRing = `
duration = "6s"
topology = { kind = "ring", nodes = 8 }
link = { latency = "10ms" }
routing.strategy = "adaptive"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", count = 50 }]
`

func loadAdaptiveRing(t *testing.T, more string) *schema.Scenario {
	s, err := load.Bytes([]byte("version = 5\n"+adaptiveRing+more), "adaptive.toml")
	require.NoError(t, err)
	return s
}

func TestAdaptiveRouting(t *testing.T) {
	t.Parallel()
	const (
		lateBlackhole = "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"blackhole\"\nstart = \"2s\"\n"
		all           = "traffic.delivered == 50"
	)
	for name, c := range map[string]struct {
		text  string
		atEnd []string
	}{
		"the shortest path wins":  {"", []string{all, "traffic.hops.max == 2", "control.bytes == 148 * control.transmissions"}},
		"a blackhole starts late": {lateBlackhole, []string{"traffic.delivered > 35", "traffic.hops.max == 6", "route('n0', 'n2').up"}},
		"a sinkhole": {
			"[[adversary]]\nnodes = \"n1\"\nbehaviour = \"sinkhole\"\n", []string{"traffic.hops.mean < 6", "traffic.hops.max == 6", "drops.adversary > 0", "traffic.delivered > 35"},
		},
		"a tamperer":                {"[[adversary]]\nnodes = \"n1\"\nbehaviour = \"tamper\"\nshare = \"100%\"\n", []string{all, "drops.bad_signature < 10"}},
		"a delayer":                 {"[[adversary]]\nnodes = \"n1\"\nbehaviour = \"delay\"\nby = \"600ms\"\n", []string{all, "traffic.hops.max == 6"}},
		"a hop limit":               {"routing.max_hops = 5\n" + blackholeAtN1, []string{"traffic.delivered == 0", "!route('n0', 'n2').up", "control.envelopes == 0"}},
		"sessions":                  {"session.enabled = true\n" + lateBlackhole, []string{all}},
		"handshakes":                {"handshake.auto = \"all\"\n" + blackholeAtN1, []string{all, "trust.met == 42"}},
		"a link goes down":          {"[[fault]]\nkind = \"link_down\"\nlinks = [\"n0-n1\"]\nat = \"2050ms\"\n", []string{all, "traffic.hops.max == 6"}},
		"a blocked neighbour":       {"[[action]]\nat = \"2050ms\"\nkind = \"block\"\nnode = \"n0\"\npeer = \"n1\"\n", []string{all, "traffic.hops.max == 6"}},
		"announcements are flooded": {"registry = { start = \"neighbours\", announce_interval = \"1h\" }\n" + blackholeAtN1, []string{"traffic.delivered == 49", "drops.unknown_peer == 1"}},
	} {
		t.Run(name, func(t *testing.T) { requireHolds(t, adaptiveRing+c.text, c.atEnd...) })
	}
}

func TestAdaptiveEstimatesAfterACrash(t *testing.T) {
	t.Parallel()
	for lose, kept := range map[string]bool{"nothing": true, "state": false, "identity": false} {
		s := loadAdaptiveRing(t, fmt.Sprintf("[[fault]]\nkind = \"crash\"\nnodes = \"n0\"\nat = \"2050ms\"\nuntil = \"2060ms\"\nlose = %q\n", lose))
		snapshot, err := run.Inspect(s, 2070*time.Millisecond, []string{"n0"}, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, kept, snapshot.Nodes[0].Knows != nil, lose)
	}
}

// A route is down while the nodes trust a blackhole, although a flood would find another path.
func TestAdaptiveRouteFollowsTheEstimates(t *testing.T) {
	t.Parallel()
	s := loadAdaptiveRing(t, blackholeAtN1+"start = \"2s\"\n")
	for at, want := range map[time.Duration]string{1900 * time.Millisecond: "up n0 n1 n2", 2400 * time.Millisecond: "down n0 n1", 5 * time.Second: "up n0 n7 n6 n5 n4 n3 n2"} {
		route, err := run.RouteAt(s, "n0", "n2", at, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, want, map[bool]string{true: "up ", false: "down "}[route.Up]+strings.Join(route.Path, " "), at)
	}
}

func TestAdaptiveDigestIgnoresTheKindOfSignature(t *testing.T) {
	t.Parallel()
	digest := func(signatures string) string {
		s := loadAdaptiveRing(t, fmt.Sprintf("mesh.signatures = %q\n", signatures))
		s.Duration = time.Second
		return scenariotest.Run(t, s, scenarios.Options{}).Digest
	}
	assert.Equal(t, digest("modelled"), digest("ed25519"))
}

// On a line, a sinkhole is the only path. It forwards while its neighbour floods, and drops
// everything once that neighbour relies on it.
func TestAdaptiveRouteThroughASinkhole(t *testing.T) {
	t.Parallel()
	s := loadAdaptiveRing(t, "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"sinkhole\"\nstart = \"2s\"\n")
	s.Topology.Kind = schema.Line{Nodes: 3}
	for at, up := range map[time.Duration]bool{2400 * time.Millisecond: false, 4 * time.Second: true} {
		route, err := run.RouteAt(s, "n0", "n2", at, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, up, route.Up, at)
	}
	m := scenariotest.Run(t, s, scenarios.Options{}).Metrics
	assert.Greater(t, m.Traffic.Delivered, int64(20), "more than before the attack")
	assert.Equal(t, m.Control.Bytes, m.ControlBytes["adaptive"])
}
