package run_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

const (
	someLinks = "links = { random = 2 }"
	someNodes = "nodes = { random = 2 }"
)

// routeFaults has the variants of each kind of fault. Those without any need hosts, and don't act on links or routers.
var routeFaults = map[string][]string{
	"partition": {
		"mode = 'uniform'", "mode = 'isolate', oneway = true", "groups = [['n0'], ['n1']]",
		"groups = [['n0', 'n1'], ['n2'], ['*']]", "groups = [['*'], ['n1', 'n3']], oneway = true",
	},
	"isolate":   {someNodes},
	"link_down": {someLinks, "links = ['n0->n1']", "links = ['n1->n0']"},
	"link_set": {
		someLinks + ", set = { loss = '100%' }", someLinks + ", set = { mtu = 100 }",
		someLinks + ", set = { bandwidth = '0bit/s' }", someLinks + ", set = { latency = '300ms' }",
	},
	"clog":       {someLinks + ", delay = '3s'"},
	"hold":       {someLinks},
	"crash":      {someNodes, someNodes + ", lose = 'state'", someNodes + ", lose = 'identity'"},
	"pause":      {someNodes},
	"clock_skew": {someNodes + ", offset = '1h'", someNodes + ", drift_ppm = 100000"},
	"churn":      {someNodes + ", mean_up = '500ms', mean_down = '500ms'"},
	"flap":       {someLinks + ", mean_up = '500ms', mean_down = '500ms'"},
	"swizzle":    {"nodes = '*'"},
	"stall":      nil,
	"disk":       nil,
}

// routeFeatures add further inputs of routes.
var routeFeatures = []string{
	"",
	"routing.metric = 'latency'",
	"routing.max_hops = 3",
	"handshake.auto = 'neighbours'",
	"session.enabled = true",
	"adversary = [{ nodes = 'n2', behaviour = 'blackhole', start = '4s', stop = '6s' }]",
}

func TestEachKindOfFaultIsTestedOnKeptRoutes(t *testing.T) {
	var kinds []string
	for _, row := range schema.Kinds[reflect.TypeFor[schema.FaultKind]()] {
		kinds = append(kinds, row.Name)
	}
	require.ElementsMatch(t, kinds, slices.Collect(maps.Keys(routeFaults)))
}

// Under learnt routing, a fault discards only the kept routes that pass it.
func TestKeptRoutesEqualFreshOnes(t *testing.T) {
	testsize.FullOnly(t)
	kinds := slices.DeleteFunc(slices.Sorted(maps.Keys(routeFaults)), func(kind string) bool { return routeFaults[kind] == nil })
	for _, routing := range strategy.All() {
		if !routing.Learns {
			continue
		}
		for _, kind := range kinds {
			t.Run(routing.Name+"/"+kind, func(t *testing.T) {
				rapid.Check(t, func(r *rapid.T) {
					text := drawFaultyMesh(r, routing.Name, kind, rapid.SampledFrom(kinds).Draw(r, "second kind"))
					requireFreshRoutes(r, loadText(t, text))
				})
			})
		}
	}
}

// drawFaultyMesh returns a ring with shortcuts and two faults, which may overlap.
func drawFaultyMesh(t *rapid.T, routing string, kinds ...string) string {
	text := fmt.Sprintf(`seed = %d
duration = "8s"
topology = { kind = "ring", nodes = %d }
links = [{ between = ["n0", "n%d"] }]
link.latency = "20ms"
traffic = [{ from = "n0", to = "n3", interval = "1s", start = "2s", size = 200 }]
routing.strategy = %q
%s
`, rapid.Uint32().Draw(t, "seed"), rapid.IntRange(6, 7).Draw(t, "nodes"), rapid.IntRange(2, 4).Draw(t, "shortcut"),
		routing, rapid.SampledFrom(routeFeatures).Draw(t, "feature"))
	var faults []string
	for _, kind := range kinds {
		at := rapid.IntRange(2000, 4000).Draw(t, "at")
		faults = append(faults, fmt.Sprintf("{ kind = %q, %s, at = '%dms', until = '%dms' }",
			kind, rapid.SampledFrom(routeFaults[kind]).Draw(t, "variant"), at, at+rapid.IntRange(100, 3900).Draw(t, "length")))
	}
	return text + "fault = [" + strings.Join(faults, ", ") + "]"
}

// requireFreshRoutes compares a watch with one that keeps nothing, after each instant of a run.
func requireFreshRoutes(t *rapid.T, s *schema.Scenario) {
	m, warnings, err := validate.ValidMesh(s)
	require.NoError(t, err)
	b, err := assemble.NewBuilder(s, m, assemble.Options{}, warnings)
	require.NoError(t, err)
	config, err := b.Config()
	require.NoError(t, err)

	var w *world.World
	var kept, fresh *world.RouteWatch
	config.OnInstant = func(now clock.Time) {
		for from := range sim.NodeID(len(m.Nodes)) {
			for to := range sim.NodeID(len(m.Nodes)) {
				want := w.Route(from, to)
				if up, unknown := kept.Up(from, to); up != want.Up || unknown != want.Unknown {
					t.Fatalf("at %v, the kept route from n%d to n%d has up = %v and unknown = %v, but a fresh one is %+v", now, from, to, up, unknown, want)
				}
			}
		}
		require.Equal(t, fresh.Convergence(), kept.Convergence(), "at %v", now)
	}
	w, err = world.New(config)
	require.NoError(t, err)
	kept = w.WatchRoutes(effective.Strategy(s).Name, false, config.OnInstant)
	fresh = w.WatchRoutes(effective.Strategy(s).Name, true, func(clock.Time) {})
	w.Run(clock.Time(s.Duration))
}
