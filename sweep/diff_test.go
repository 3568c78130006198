package sweep

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/verdict/expect"
)

func TestOnlyExpectationsThatAlreadyFailedAreJudgedByRate(t *testing.T) {
	run := func(check string, fails bool) *Run {
		if fails {
			return &Run{Verdict: scenarios.Failed, unmet: []string{check}}
		}
		return &Run{Verdict: scenarios.Passed}
	}
	for _, c := range []struct {
		before, after    string
		failures, broken int
	}{
		{`expectation "a"`, `expectation "a"`, 3, 0},
		{`expectation "a"`, `expectation "a"`, 12, 12},
		{`expectation "a"`, `expectation "b"`, 1, 1},
		{"invariant a", "invariant a", 1, 1},
	} {
		var pairs []runPair
		for i := range 20 {
			pairs = append(pairs, runPair{before: run(c.before, i >= 18), after: run(c.after, i < c.failures)})
		}
		var d FolderDiff
		d.compareVerdicts("", pairs)
		assert.Len(t, d.Broken, c.broken, "%v", c)
	}
}

func TestDiffNamesOnlyTheSeedIfNoCommandWasStored(t *testing.T) {
	m := metric{name: "links.bytes"}
	pairs := []runPair{{7, &Run{Values: []expect.Value{1.}}, &Run{Values: []expect.Value{2.}}}}
	d := FolderDiff{Changes: []metricChange{newMetricChange("a = 1", m, m, pairs)}}
	d.judgeChanges(0)
	assert.Contains(t, d.Text(false), "seed 7 at a = 1 suffered most")
	assert.NotContains(t, d.Text(false), commandHeading)
}

func TestGainsExcuseCostsOnlyInProportion(t *testing.T) {
	change := func(name string, before, after float64) metricChange {
		m := metric{name: name}
		pair := runPair{before: &Run{Values: []expect.Value{before}}, after: &Run{Values: []expect.Value{after}}}
		return newMetricChange("", m, m, slices.Repeat([]runPair{pair}, 10))
	}
	for _, c := range []struct {
		trusted float64 // pairs before; 12 afterwards
		cost    string
		factor  float64
		excused bool
	}{
		{9, "trust.converged_at_ns", 1.2, true},
		{9, "trust.converged_at_ns", 8, false},
		{0, "links.bytes", 1.5, true},
		{0, "links.bytes", 90, false},
	} {
		d := FolderDiff{Changes: []metricChange{change(c.cost, 100, 100*c.factor), change("trust.levels.trusted", c.trusted, 12)}}
		d.judgeChanges(0.01)
		assert.Equal(t, c.excused, d.Changes[0].isPaidFor(d.gain("", "trust.levels"), 0.01), "%v", c)
	}

	delivery := change("traffic.delivery_ratio", 1, 0.995)
	d := FolderDiff{Changes: []metricChange{delivery}}
	for tolerance, want := range map[float64]string{0.01: worse, 0.05: tolerated} {
		d.judgeChanges(tolerance)
		assert.Equal(t, want, d.Changes[0].Result)
	}
}

func TestDiffPrefersASeedThatPassedBefore(t *testing.T) {
	m := metric{name: "links.bytes"}
	run := func(verdict string, bytes float64) *Run { return &Run{Verdict: verdict, Values: []expect.Value{bytes}} }
	for rise, want := range map[float64]int{6: 2, 4: 1} {
		c := newMetricChange("", m, m, []runPair{
			{1, run(scenarios.Failed, 0), run(scenarios.Failed, 10)},
			{2, run(scenarios.Passed, 0), run(scenarios.Passed, rise)},
		})
		assert.EqualValues(t, want, *c.worst)
	}
}

func TestDiffSaysThatOtherSeedsFail(t *testing.T) {
	failed := &Run{Verdict: scenarios.Failed, unmet: []string{`expectation "a"`}}
	passed := &Run{Verdict: scenarios.Passed}
	var d FolderDiff
	d.comparePassRates("", []runPair{{1, failed, passed}, {2, failed, failed}, {3, passed, failed}})
	assert.Equal(t, []string{`expectation "a" failed in 2 of 3 seeds, and now fails in 2, including 1 where it didn't before`}, d.Notes)
}

func TestDiffNamesAChangedDurationBesideAWorseCount(t *testing.T) {
	const remark = "worse, but duration went from 2s to 4s"
	short, long := plan(t, lossy), plan(t, lossy, scenarios.WithSet("duration=4s"))
	text := func(name string, after *Plan) string {
		m := metric{name: name}
		pair := runPair{before: &Run{Values: []expect.Value{1.}}, after: &Run{Values: []expect.Value{2.}}}
		d := FolderDiff{Changes: []metricChange{newMetricChange("", m, m, slices.Repeat([]runPair{pair}, 10))}}
		d.compareSetups(short, after)
		d.judgeChanges(0)
		return d.Text(false)
	}
	assert.Contains(t, text("links.bytes", long), remark)
	assert.Contains(t, text("traffic.delivered", long), "better, but duration went")
	assert.NotContains(t, text("links.bytes", short), "duration")
	assert.NotContains(t, text("traffic.latency_ns.mean", long), "duration")
}
