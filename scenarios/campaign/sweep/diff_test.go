package sweep

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/expect"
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
