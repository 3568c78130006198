package run_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

func loadSchema(t testing.TB, text string) *schema.Scenario {
	s, err := load.Bytes([]byte(text), "x.toml")
	require.NoError(t, err)
	return s
}

type runner func(*schema.Scenario, assemble.Options) (*run.Result, error)

// with runs a scenario with a value of routing.local_state.
func (f runner) with(t testing.TB, s *schema.Scenario, o assemble.Options, local *bool) *run.Result {
	s = s.Clone()
	s.Routing.LocalState, o.OnNote = local, func(_, _ string) {}
	r, err := f(s, o)
	require.NoError(t, err)
	return r
}

var short, long runner = run.Run, run.AsIfLong

func inexact(r *run.Result) string {
	for _, i := range r.Invariants {
		if i.Name == "local_state" {
			return i.Detail
		}
	}
	return ""
}

// restlessMesh draws five nodes with movement, restarts and faults.
func restlessMesh(seed int) string {
	draw := rand.New(rand.NewPCG(uint64(seed), 0))
	text := fmt.Sprintf(`seed = %d
duration = "8s"
link.latency = { uniform = ["5ms", "15ms"] }
traffic = [{ rate = "1/s" }]
`, seed)
	text += []string{
		`routing = { strategy = "link_state", silent_breaks = true, dead_interval = "2s" }`,
		`routing = { strategy = "distance_vector", dead_interval = "2s" }`,
		`routing.strategy = "shortest_path"`, `routing = { strategy = "flood", max_hops = 2 }`,
	}[seed%4]
	if seed%3 == 1 {
		text += "\ntopology = { kind = 'ring', nodes = 5 }\n"
	} else {
		text += `
topology = { kind = "field", nodes = 5, area = "400m", range = "220m" }
mobility = [{ kind = "random_waypoint", speed = "60m/s", pause = "0s" }]
`
	}
	for _, fault := range []string{
		"kind = 'crash'; nodes = 'N'; lose = 'nothing'", "kind = 'crash'; nodes = 'N'; lose = 'state'", "kind = 'pause'; nodes = 'N'",
		"kind = 'partition'; groups = [['N'], ['*']]", "kind = 'link_down'; links.random = 2",
		"kind = 'link_set'; links.random = 2; set.latency = '50ms'", "kind = 'link_set'; links.random = 2; set.bandwidth = '1Mbit/s'",
	} {
		at := 1 + draw.IntN(6000)
		fault = strings.NewReplacer("; ", "\n", "N", fmt.Sprint("n", draw.IntN(5))).Replace(fault)
		text += fmt.Sprintf("[[fault]]\n%s\nat = '%dms'\nuntil = '%dms'\n", fault, at, at+1+draw.IntN(1500))
	}
	return text
}

func TestLocalStateAgreesWithEveryInstant(t *testing.T) {
	testsize.FullOnly(t)
	for name, code := range localCode {
		t.Run(name, func(t *testing.T) {
			for seed := range testsize.Pick(3, 12) {
				s := loadSchema(t, restlessMesh(seed))
				s.Expects = []schema.Expect{{Settles: "routing.converged"}}
				for i, guard := range []string{oddPairs("route(a, #).up"), "routing.converged", "envelope.hops == 1 && routing.reachability > 0.5"} {
					s.Expects = append(s.Expects, schema.Expect{Name: fmt.Sprint(i), Always: "len(nodes) > 0", While: guard})
				}
				want, got := long.with(t, s, code, new(false)), long.with(t, s, code, nil)
				require.True(t, got.ReachedEnd)
				require.Empty(t, inexact(got), "seed %d", seed)
				require.Equal(t, want.Expectations, got.Expectations, "seed %d", seed)
				require.Equal(t, want.Faults, got.Faults, "seed %d", seed)
				require.Equal(t, want.Digest, got.Digest, "seed %d", seed)
				if name != "hostile" {
					require.Less(t, got.Probes, want.Probes, "seed %d", seed)
				}
			}
		})
	}
}

// From 2 s on, the copy via n1 reaches n2 first, and has no hop left.
func TestLocalStateFollowsRacingCopies(t *testing.T) {
	s := loadText(t, `duration = "4s"
topology = { kind = "line", nodes = 4 }
link.latency = "5ms"
links = [{ between = ["n0", "n2"], latency.profile.file = "p.csv" }]
routing.max_hops = 2
traffic = [{ from = "n0", to = "n1", interval = "100ms" }]
expect = [{ always = "route('n0', 'n3').up" }]`, "p.csv", "time,latency\n0s,1ms\n2s,50ms\n9s,50ms\n")
	code := assemble.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return mesh.Flood{}, nil }}
	want, got := long.with(t, s, code, new(false)), long.with(t, s, code, new(true))
	assert.Equal(t, run.Failed, got.Verdict)
	assert.Equal(t, want.Expectations, got.Expectations)
}

// These routes need 549,250 answers. Only the last one breaks, for which there is no room.
func TestRoutesBeyondTheKeptAnswersAreSearchedAgain(t *testing.T) {
	testsize.FullOnly(t)
	s := loadSchema(t, `duration = "2s"
topology = { kind = "ring", nodes = 130 }
routing.max_hops = 99
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "1s" }]
expect = [{ always = "routing.converged" }]`)
	r := long.with(t, s, filtering(func(p *filter, e *mesh.Envelope, to sim.NodeID) bool {
		next, _ := p.env.Oracle.NextHop(p.env.Self, e.Destination)
		return next == to && (e.Origin != 128 || e.Destination != 129 || e.Sent == 0)
	}), nil)
	assert.Equal(t, run.Failed, r.Verdict)
	assert.Empty(t, inexact(r))
}

const quietLine = `duration = "10s"
topology = { kind = "line", nodes = 8 }
link.latency = "1ms"
expect = [{ always = "route('n0', 'n7').up" }]
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "100ms"
`

// gapAt has a node lose its routes for a while, which no step announces.
func gapAt(node sim.NodeID, from, until time.Duration) scenarios.Options {
	return filtering(func(p *filter, e *mesh.Envelope, _ sim.NodeID) bool {
		return p.env.Self != node || e.Sent < clock.Time(from) || e.Sent >= clock.Time(until)
	})
}

func TestChangeWithoutAStepIsExactOrReported(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		more        string
		from, until time.Duration
	}{
		"in turn":    {"", 2000 * ms, 3000 * ms},
		"at the end": {"", 9999 * ms, time.Hour},
		"before a step": {
			"[[traffic]]\nfrom = 'n6'\nto = 'n7'\narrivals = 'periodic'\ninterval = '1ms'\nstart = '2s'\nstop = '2100ms'",
			2050 * ms, 2051 * ms,
		},
		"before a fault": {"[[fault]]\nkind = 'link_down'\nlinks = ['n7->n6']\nat = '2050ms'", 2049 * ms, time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			s, code := loadSchema(t, quietLine+c.more), gapAt(6, c.from, c.until)
			early, late := short.with(t, s, code, nil), long.with(t, s, code, nil)
			assert.Equal(t, short.with(t, s, code, new(false)).Expectations, early.Expectations)
			assert.Empty(t, inexact(early))
			assert.False(t, late.OK)
			assert.Contains(t, inexact(late), "n6 changed its route to n7 without a step")
		})
	}
}

func TestWhichRunsAssumeLocalState(t *testing.T) {
	const assumed, slow = "route checks assumed", "set routing.local_state = true"
	direct := localCode["view"]
	perRun := assemble.Options{PerRun: func([]string) assemble.Code { return direct.Code() }}
	for i, c := range []struct {
		code    assemble.Options
		key     *bool
		warning string
	}{
		{direct, nil, assumed}, {direct, new(true), ""}, {direct, new(false), slow},
		{perRun, nil, slow}, {perRun, new(true), ""},
		{localCode["hostile"], nil, "doesn't apply, because n0 has a mesh.Router"},
	} {
		s := loadSchema(t, quietLine)
		got := strings.Join(long.with(t, s, c.code, c.key).Warnings, "\n")
		assert.Contains(t, got, c.warning, i)
		assert.Equal(t, c.warning != "", strings.Contains(got, "local_state"), i)
		assert.NotContains(t, strings.Join(short.with(t, s, c.code, c.key).Warnings, "\n"), "local_state", i)
	}
}

const splitTorus = `duration = "40s"
topology = { kind = "torus", rows = 5, columns = 10 }
link.latency = { uniform = ["5ms", "15ms"] }
routing = { strategy = "link_state", max_hops = 16 }
traffic = [{ rate = "1/s", start = "10s" }]
fault = [{ name = "split", kind = "partition", groups = [["n0..n19"], ["*"]], at = "12s", until = "20s" }]
`

// vector/settles should be 15 times as fast as vector/exact, which takes minutes.
// wrapper/settles should take at most three times as long as wrapper/at_end.
func BenchmarkCustomRoutes(b *testing.B) {
	for _, name := range []string{"wrapper/at_end", "wrapper/settles", "vector/at_end", "vector/settles", "vector/exact"} {
		b.Run(name, func(b *testing.B) {
			code, way, _ := strings.Cut(name, "/")
			expect := `expect = [{ settles = "routing.converged", by = "35s" }]`
			if way == "at_end" {
				expect = `expect = [{ at_end = "routing.converged" }]`
			}
			s := loadSchema(b, splitTorus+expect)
			for b.Loop() {
				r := short.with(b, s, localCode[code], new(way != "exact"))
				require.True(b, r.OK)
				b.ReportMetric(float64(r.Probes), "probes")
			}
		})
	}
}
