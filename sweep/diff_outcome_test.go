package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/verdict/expect"
)

type metricValues = map[string]float64

// fakeSweep returns passed runs for the seeds from 1. Metrics that values omits are 0.
func fakeSweep(seeds int, values func(seed int) metricValues) *Results {
	plan := &Plan{TOML: "version = 5", metrics: expect.NewTable(nil)}
	plan.recorded = plan.metrics.Names
	plan.reindex()
	var point PointRuns
	for seed := 1; seed <= seeds; seed++ {
		run := &Run{Verdict: scenarios.Passed}
		byName := values(seed)
		for _, name := range plan.recorded {
			run.Values = append(run.Values, byName[name])
		}
		point.Seeds = append(point.Seeds, sim.Seed(seed))
		point.Runs = append(point.Runs, run)
	}
	return &Results{Plan: plan, Points: []PointRuns{point}}
}

func constantSweep(values metricValues) *Results {
	return fakeSweep(10, func(int) metricValues { return values })
}

func diffOf(t *testing.T, before, after *Results, tolerance float64, metrics ...string) *FolderDiff {
	var d FolderDiff
	require.NoError(t, d.compare(before, after, metrics, tolerance))
	return &d
}

func withLosses(sent, background, noRoute float64) metricValues {
	lost := background + noRoute
	return metricValues{
		"traffic.sent": sent, "traffic.expected": sent, "traffic.lost": lost, "traffic.delivery_ratio": 1 - lost/sent,
		"traffic.lost_by.loss": background, "traffic.lost_by.no_route": noRoute,
	}
}

func TestDiffReportsACauseOfLossThatDoubled(t *testing.T) {
	base := withLosses(10000, 3000, 20)
	moreAvailable := withLosses(10000, 3000, 60)
	moreAvailable["traffic.availability"] = 0.5
	for name, c := range map[string]struct {
		before, after metricValues
		gaps, notes   int
	}{
		"doubled":           {base, withLosses(10000, 3000, 41), 1, 0},
		"repaired":          {withLosses(10000, 3000, 41), base, 0, 0},
		"less than doubled": {base, withLosses(10000, 3000, 39), 0, 0},
		"tiny":              {withLosses(10000, 3000, 0), withLosses(10000, 3000, 9), 0, 0},
		"traded":            {base, withLosses(10000, 2960, 60), 0, 1},
		"better delivery":   {base, withLosses(10000, 2000, 60), 0, 0},
		"more available":    {base, moreAvailable, 0, 1},
		"more load":         {base, withLosses(30000, 9000, 60), 0, 0},
	} {
		d := diffOf(t, constantSweep(c.before), constantSweep(c.after), defaultTolerance)
		assert.Len(t, d.Gaps, c.gaps, name)
		assert.Len(t, d.Notes, c.notes, name)
	}

	before := constantSweep(base)
	after := fakeSweep(10, func(seed int) metricValues { return withLosses(10000, 3000, 21+map[int]float64{4: 290}[seed]) })
	d := diffOf(t, before, after, defaultTolerance)
	assert.Equal(t, scenarios.Vacuous, d.Verdict)
	assert.Equal(t, []string{
		"traffic.lost_by.no_route rose from 0.2 % to 0.5 % of deliveries, and all losses went from 30.2 % to 30.5 %; see seed 4",
	}, d.Gaps)
	assert.Equal(t, scenarios.Passed, diffOf(t, before, after, 0.05).Verdict)
	assert.Equal(t, scenarios.Passed, diffOf(t, before, after, defaultTolerance, "traffic.delivery_ratio").Verdict)
}

func TestAnUnrecordedCauseIsNotZero(t *testing.T) {
	before := constantSweep(withLosses(10000, 3000, 20))
	after := constantSweep(withLosses(10000, 3000, 60))
	assert.Contains(t, diffOf(t, before, after, defaultTolerance).Text(false), "no_route rose")

	isCause := func(name string) bool { return name == "traffic.lost_by.no_route" }
	before.Plan.recorded = slices.DeleteFunc(slices.Clone(before.Plan.recorded), isCause)
	before.Plan.reindex()
	assert.NotContains(t, diffOf(t, before, after, defaultTolerance).Text(false), "no_route rose")
}

func TestDiffNeedsMoreSeedsToBlameOneOfSeveralCauses(t *testing.T) {
	for _, c := range []struct {
		rises       int // of 10 seeds; the others stay the same
		background  float64
		gaps, notes int
	}{{5, 3000, 0, 0}, {6, 3000, 1, 0}, {6, 3001, 0, 1}, {7, 3001, 1, 0}} {
		base := withLosses(10000, 3000, 20)
		after := fakeSweep(10, func(seed int) metricValues {
			if seed > c.rises {
				return base
			}
			return withLosses(10000, c.background, 80)
		})
		d := diffOf(t, constantSweep(base), after, defaultTolerance)
		assert.Len(t, d.Gaps, c.gaps, "%v", c)
		assert.Len(t, d.Notes, c.notes, "%v", c)
	}
}

func TestDiffJudgesThePacketsOfACustomProtocol(t *testing.T) {
	for _, c := range []struct {
		customBytes, messages float64
		want                  string
	}{{100, 0, scenarios.Failed}, {0, 0, scenarios.Passed}, {100, 5, scenarios.Passed}} {
		delivering := func(packets float64) *Results {
			return constantSweep(metricValues{
				"copies.delivered": packets, "handshakes.started": 1, "control_bytes.other": c.customBytes, "traffic.sent": c.messages,
			})
		}
		assert.Equal(t, c.want, diffOf(t, delivering(100), delivering(50), defaultTolerance).Verdict, "%v", c)
	}
}

func TestDiffExcusesLatencyOnlyInProportionToFurtherDeliveries(t *testing.T) {
	latency := func(count, mean, slowest float64) *Results {
		return constantSweep(metricValues{
			"traffic.latency_ns.count": count, "traffic.latency_ns.mean": mean, "traffic.latency_ns.max": slowest,
		})
	}
	for mean, want := range map[float64]string{109: scenarios.Passed, 113: scenarios.Failed} {
		assert.Equal(t, want, diffOf(t, latency(100, 100, 100), latency(110, mean, 1000), defaultTolerance).Verdict, mean)
	}
}

func TestDiffIgnoresCausesThatTradePlacesBetweenReleases(t *testing.T) {
	for background, want := range map[float64]bool{2960: false, 3000: true} {
		after := constantSweep(withLosses(10000, background, 60))
		after.Plan.release.Engine++
		d := diffOf(t, constantSweep(withLosses(10000, 3000, 20)), after, defaultTolerance)
		assert.Equal(t, want, strings.Contains(d.Text(false), "no_route"))
	}
}

func TestDiffSaysWhenDoubledLossesOverruleTheTolerance(t *testing.T) {
	for lost, want := range map[float64]bool{30: false, 50: true, 500: false} {
		d := diffOf(t, constantSweep(withLosses(10000, 20, 0)), constantSweep(withLosses(10000, lost, 0)), defaultTolerance)
		assert.Equal(t, want, strings.Contains(d.Text(false), "a --tolerance above 1% accepts that"), lost)
	}
}

func TestDiffLetsLatencyPayForBytes(t *testing.T) {
	before := constantSweep(metricValues{"traffic.latency_ns.mean": 100, "links.bytes": 100})
	for bytes, want := range map[float64]string{109: scenarios.Passed, 113: scenarios.Failed} {
		after := constantSweep(metricValues{"traffic.latency_ns.mean": 90, "links.bytes": bytes})
		assert.Equal(t, want, diffOf(t, before, after, defaultTolerance).Verdict, bytes)
	}
}

func TestDiffFailsALoadThatFellWithoutAnEdit(t *testing.T) {
	load := func(n float64) *Results { return constantSweep(metricValues{"traffic.due": n, "traffic.delivered": n}) }
	assert.Equal(t, scenarios.Failed, diffOf(t, load(100), load(50), defaultTolerance).Verdict)
}
