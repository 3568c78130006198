package run_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/recovery"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// continuesAlike compares both results of a continued run with those of separate runs. It returns the second, or nil if
// the run can't be continued.
func continuesAlike(t require.TestingT, s, longer *schema.Scenario) *scenarios.Result {
	first, resume, err := run.WithSequel(s, longer, scenarios.Options{})
	require.NoError(t, err)
	requireSameAsSeparate(t, s, first)
	if resume == nil {
		return nil
	}
	second, err := resume()
	require.NoError(t, err)
	requireSameAsSeparate(t, longer, second)
	return second
}

func requireSameAsSeparate(t require.TestingT, s *schema.Scenario, got *scenarios.Result) {
	want, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	text := func(r scenarios.Result) string {
		r.WallNS = 0
		r.Expectations = slices.Clone(r.Expectations)
		for i := range r.Expectations {
			if x := &r.Expectations[i]; x.Form == "settles" && s.Measure.Warmup > 0 { // a sequel doesn't evaluate it in the warm-up
				x.Evaluations, x.AtNS, x.TookNS, x.Value = 0, 0, 0, ""
			}
		}
		r.Invariants = slices.Clone(r.Invariants)
		r.Invariants[0].Evaluations = 0 // conservation, whose audits a run with stores spaces out after the first run's last one
		data, err := json.MarshalIndent(r, "", " ")
		require.NoError(t, err)
		return string(data)
	}
	require.Equal(t, text(*want), text(*got), "%s", s.TOML())
}

// The traffic is periodic, so that packets are sent, queued and dropped in the instant that both runs measure.
func TestAContinuedRunEqualsASeparateOne(t *testing.T) {
	t.Parallel()
	verdicts := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		one := func(label string, values ...string) string { return rapid.SampledFrom(values).Draw(t, label) }
		s, err := load.Bytes(fmt.Appendf(nil, `version = 5
seed = %d
duration = "6s"
topology = { kind = "ring", nodes = %d }
routing.strategy = %q
link = { latency = "3ms"%s }
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "500ms", start = "1s", size = 900 },
  { from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", start = "1s" }]
expect = [{ at_end = "traffic.availability >= '90%%'" }, { at_end = "traffic.worst_pair_ratio >= '99%%'" }, { settles = "route('n0', 'n2').up", by = "5s" }]
fault = [%s]
%s`,
			rapid.IntRange(1, 1000).Draw(t, "seed"), rapid.IntRange(3, 6).Draw(t, "nodes"),
			one("strategy", "shortest_path", "link_state", "distance_vector"),
			one("link", "", `, loss = "2%"`, `, bandwidth = "200kbps"`, `, bandwidth = "20kbps", queue = 2`),
			one("fault", "", `{ kind = "crash", nodes = "n1", at = "2s", until = "3s" }`, `{ kind = "crash", nodes = "n2", at = "5.9s" }`,
				`{ kind = "partition", groups = [["n0"], ["n1"]], at = "2s" }`, `{ kind = "hold", links = "n0-n1", at = "4s" }`),
			one("extra", "", `handshake.auto = "all"`, `adversary = [{ nodes = "n1", behaviour = "blackhole" }]`, `node_defaults.uplink.bandwidth = "50kbps"`),
		), "ring.toml")
		require.NoError(t, err)
		plan := recovery.PlanOf(s)
		if r := continuesAlike(t, plan.Scenario(recovery.DuringFaults, s), plan.Scenario(recovery.AfterFaults, s)); r != nil {
			verdicts[r.Verdict]++
		}
	})
	require.NotEmpty(t, verdicts, "no run was continued")
}

// The protocols have work under way at the old end, and begin more of it in that instant.
func TestContinuedProtocolsEqualSeparateOnes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	continued := 0
	rapid.Check(t, func(t *rapid.T) {
		one := func(label string, values ...string) string { return rapid.SampledFrom(values).Draw(t, label) }
		s, err := load.Bytes(fmt.Appendf(nil, `version = 5
seed = %d
duration = "6s"
measure = { %s }
topology = { kind = "ring", nodes = 5 }
routing = { %s }
link = { latency = "13ms", loss = %q }
handshake.auto = "all"
session.enabled = %s
knowledge.facts = [{ id = "charter", known_by = %s }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "2s" }, { arrivals = "periodic", %s, %s }]
fault = [%s]
adversary = [%s]`,
			rapid.IntRange(1, 1000).Draw(t, "seed"), one("measure", "", `drain = "1s"`, `warmup = "2s", drain = "50ms"`),
			one("routing", `strategy = "shortest_path"`, `strategy = "link_state"`, `strategy = "flood"`, `max_hops = 2`),
			one("loss", "0%", "10%", "40%"), one("sessions", "false", "true"), one("known by", `"*"`, `["n0", "n2"]`),
			one("traffic", `kind = "claims", to = "each"`, `kind = "requests", to = "each", deadline = "200ms"`, `kind = "reflections"`,
				`to = "each"`, `to = "*"`),
			one("times", `interval = "500ms", start = "1s"`, `interval = "500ms", start = "990ms"`, `interval = "300ms", start = "880ms"`),
			one("fault", "", `{ kind = "crash", nodes = "n1", at = "2s", until = "3s", lose = "state" }`,
				`{ kind = "crash", nodes = "n2", at = "4s" }`,
				`{ kind = "pause", nodes = "n2", at = "4s", until = "5s" }`, `{ kind = "pause", nodes = "n2", at = "4s" }`,
				`{ kind = "partition", groups = [["n0"], ["*"]], at = "4s" }`),
			one("adversary", "", `{ nodes = "n3", behaviour = "lie", at = "3s" }`, `{ nodes = "n3", behaviour = "blackhole" }`),
		), "ring.toml")
		require.NoError(t, err)
		longer := s.Clone()
		longer.Duration, longer.Measure.Warmup = s.Duration*3/2, s.Duration
		longer.Expects = []schema.Expect{
			{Name: "totals", AtEnd: "last('3s').traffic.sent + last('3s').traffic.lost + node('n0').traffic.sent + claims.sent < 1"},
			{Name: "always", Stays: "last('1s').traffic.in_flight + control.bytes + handshakes.started < 1e9", From: 7 * time.Second},
		}
		_, err = run.Validate(longer)
		require.NoError(t, err)
		if continuesAlike(t, s, longer) != nil {
			continued++
		}
	})
	require.NotZero(t, continued)
}

func TestARunWithOutagesInAProfileContinuesAlike(t *testing.T) {
	t.Parallel()
	s, err := load.File(scenariotest.Files("s.toml", `duration = "6s"
topology = { kind = "line", nodes = 4 }
link.latency = { profile = { file = "p.csv" } }
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "200ms" }]
expect = [{ at_end = "last('4s').traffic.availability == 1" }]
`, "p.csv", "time,latency,loss\n0s,300ms,0%\n2s,300ms,100%\n3s,300ms,0%\n"), "s.toml")
	require.NoError(t, err)
	plan := recovery.PlanOf(s)
	require.NotNil(t, continuesAlike(t, plan.Scenario(recovery.DuringFaults, s), plan.Scenario(recovery.AfterFaults, s)))
}

// Generated scenarios have the features that the properties lack, such as contacts and most faults.
func TestGeneratedScenariosContinueAlike(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	continued := 0
	for seed := range testsize.Pick[sim.Seed](10, 40) {
		s := swarm.CloseUp(seed, 0)
		longer := s.Clone()
		longer.Duration, longer.Measure.Warmup, longer.Expects = s.Duration*3/2, s.Duration, nil
		if _, err := run.Validate(longer); err == nil && continuesAlike(t, s, longer) != nil {
			continued++
		}
	}
	require.NotZero(t, continued)
}
