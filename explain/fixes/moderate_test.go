package fixes

import (
	"cmp"
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// tunedKeys have a value that is too small, or too large, for the stub of the simulator.
var tunedKeys = []struct {
	key, text string
	reach     float64 // the largest factor that the search must find; below 1 if the value must shrink
}{
	{"link.queue", "link = { bandwidth = '1Mbit/s', queue = 4 }", 500},
	{"link.queue", "link = { bandwidth = '1Mbit/s', queue = '2MB' }", 1. / 500},
	{"store.size", "routing.strategy = 'epidemic'\nstore.size = 2", 500},
	{"routing.rate_limit", "routing.rate_limit = '2/s'", 500},
	{"routing.max_hops", "routing.max_hops = 9", 16},
	{"trust.timestamp_window", "handshake.auto = 'all'", 100_000},
	{"trust.quorum", "handshake.auto = 'all'", 16},
	{"session.window", "session.enabled = true", 16},
	{"session.reconnect_max", "session.enabled = true", 1. / 16},
}

// The stub passes from some value of one key on. Some of its other seeds need a larger step than the first.
func TestAFixIsTheSmallestStepThatPasses(t *testing.T) {
	testsize.FullOnly(t)
	rapid.Check(t, func(rt *rapid.T) {
		row := rapid.SampledFrom(tunedKeys).Draw(rt, "key")
		exponent := rapid.Float64Range(0.01, 0.8).Draw(rt, "distance")
		otherExponent := exponent * rapid.SampledFrom([]float64{1, 1.25}).Draw(rt, "distance on other seeds")

		c := stubSearch(t, row.text, "traffic.lost == 0", alwaysFails)
		own := float64(c.originalValues().limit(row.key))
		progress := func(s *schema.Scenario) float64 { // from 0 at the scenario's value to 1 at the reach
			return math.Log(float64(valuesOf(s).limit(row.key))/own) / math.Log(row.reach)
		}
		c.Run = func(s *schema.Scenario) Outcome {
			o := Outcome{Verdict: scenarios.Passed, Events: 20, UsesTrust: true, Value: ValueOf(s, row.key)}
			isOtherSeed := s.Seed != c.Scenario.Seed
			if progress(s) < exponent || isOtherSeed && progress(s) < otherExponent {
				o.Verdict, o.Unmet = scenarios.Failed, 1
			}
			return o
		}
		c.Original = c.Run(c.Scenario)
		c.Budget.Events = 100_000

		found := c.Find(nil)
		require.NotEmpty(rt, found.Trials)
		fix := *cmp.Or(found.Fix, &found.Trials[0])
		require.False(rt, c.OnlyNamesCause(fix), fix.key())
		fixed := fix.Of(c.Scenario)
		assert.NotEqual(rt, int64(math.MaxInt64), valuesOf(fixed).limit(row.key), "unlimited")
		assert.GreaterOrEqual(rt, progress(fixed), otherExponent)
		assert.NotZero(rt, fix.Evidence.Seeds)
		if isReset := fix.Repair[0].Value == ""; !isReset {
			oneStep := math.Log(2.2) / math.Abs(math.Log(row.reach)) // a doubling, and rounding
			assert.Less(rt, progress(fixed)-oneStep, otherExponent, fix.key())
		}
	})
}

func TestStepsLeadFromTheScenarioToTheRepair(t *testing.T) {
	const learns = "routing.strategy = 'link_state'"
	for _, row := range []struct {
		text   string
		repair Repair
		want   string
	}{
		{"trust.quorum = 2", tune("trust.quorum", "32"), "[[3] [4] [8] [16]]"},
		{"trust.quorum = 8", tune("trust.quorum", "16"), "[]"},
		{"", tune("trust.tolerance", "1"), "[[3] [2]]"},
		{"", tune("trust.strikes", "1"), "[[4] [3] [2]]"},
		{"", tune("measure.warmup", "'4s'"), "[]"},
		{learns, tune("routing.metric", "'etx'"), "[]"},
		{"node_defaults.params.retry = '8s'", Repair{override(paramsKey+".retry", "2s")}, "[[4s]]"},
		{
			learns + "\nrouting.hello_interval = '1s'\nrouting.dead_interval = '4s'",
			append(tune("routing.hello_interval", "'250ms'"), tune("routing.dead_interval", "'500ms'")...),
			"[[500ms 2s] [250ms 1s]]",
		},
	} {
		c := stubSearch(t, row.text, "traffic.lost == 0", alwaysFails)
		var got [][]string
		for _, r := range c.milderRepairs(row.repair) {
			var step []string
			for _, change := range r {
				step = append(step, Unquoted(change.Value))
			}
			got = append(got, step)
		}
		assert.Equal(t, row.want, fmt.Sprint(got), row.repair.key())
	}
}

func TestAnUnlimitedValueIsNoFix(t *testing.T) {
	c := stubSearch(t, "link = { bandwidth = '1Mbit/s', queue = 4 }", "traffic.lost == 0", func(s *schema.Scenario) Outcome {
		if ValueOf(s, "link.queue") == `"unlimited"` {
			return Outcome{Verdict: scenarios.Passed}
		}
		return alwaysFails(s)
	})
	found := c.Find(nil)
	require.Len(t, found.Trials, 1)
	assert.Nil(t, found.Fix)
	assert.True(t, c.OnlyNamesCause(found.Trials[0]))
}

func TestASearchAdmitsThatItSkippedSmallerSteps(t *testing.T) {
	for events, want := range map[int64]bool{10: false, 600: true} {
		c := stubSearch(t, "routing.max_hops = 8", "traffic.lost == 0", alwaysFails)
		c.Run = func(*schema.Scenario) Outcome { return Outcome{Verdict: scenarios.Passed, Events: events} }
		fix := Trial{Repair: tune("routing.max_hops", "255"), Outcome: c.Run(nil)}
		require.True(t, c.weigh(&fix))
		assert.Equal(t, want, fix.SkippedSteps)
		assert.Equal(t, want, fix.Repair[0].Value != "9")
	}
}

func TestAFixHasTheLowestHopLimitThatPasses(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		needed := rapid.Int64Range(3, 255).Draw(rt, "needed")
		onOtherSeeds := min(needed+rapid.Int64Range(0, 2).Draw(rt, "more on other seeds"), 255)
		longest := rapid.SampledFrom([]int64{0, needed - 1, needed, needed + 3}).Draw(rt, "longest delivery")
		c := stubSearch(t, "routing.max_hops = 2", "traffic.lost == 0", alwaysFails)
		c.Budget = Budget{Runs: 60, Events: 100_000}
		c.Run = func(s *schema.Scenario) Outcome {
			if limit := effective.MaxHops(s); limit < needed || s.Seed != c.Scenario.Seed && limit < onOtherSeeds {
				return Outcome{Verdict: scenarios.Failed, Unmet: 1, Events: 20, Value: fmt.Sprint(limit)}
			}
			return Outcome{Verdict: scenarios.Passed, Events: 20, MaxHops: longest}
		}
		c.Original = c.Run(c.Scenario)
		fix := Trial{Repair: tune("routing.max_hops", "255")}
		fix.Outcome = c.Run(fix.Of(c.Scenario))
		require.True(rt, c.weigh(&fix))
		assert.Equal(rt, onOtherSeeds, fix.Of(c.Scenario).Routing.MaxHops)
		assert.False(rt, fix.SkippedSteps)
	})
}

func TestANewRateLimitNeedsAnAdversary(t *testing.T) {
	for text, want := range map[string]bool{
		"":                           false,
		"routing.rate_limit = '5/s'": true,
		"adversary = [{ nodes = 'n1', behaviour = 'blackhole' }]": true,
	} {
		c := stubSearch(t, text, "traffic.lost == 0", alwaysFails)
		assert.Equal(t, want, c.isDeployable(tune("routing.rate_limit", "'100/s'")), text)
	}
}
