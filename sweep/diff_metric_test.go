package sweep

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
	"meshsim/verdict/expect"
)

// Without the correction for many tests, 30 independent metrics would raise an alarm in half of the trials.
func TestNoiseRarelyCountsAsWorse(t *testing.T) {
	testsize.FullOnly(t)
	const trials, metrics, seeds = 400, 30, 20
	random := rand.New(rand.NewPCG(1, 2))
	noisyRun := func() *Run { return &Run{Values: []expect.Value{random.ExpFloat64()}} }
	m, alarms := metric{name: "traffic.latency_ns.mean"}, 0
	for range trials {
		var d FolderDiff
		for range metrics {
			var pairs []runPair
			for range seeds {
				pairs = append(pairs, runPair{before: noisyRun(), after: noisyRun()})
			}
			d.Changes = append(d.Changes, newMetricChange("", m, m, pairs))
		}
		d.judgeChanges(0)
		d.concludeChanges(defaultTolerance)
		if d.Changes[0].Result == worse {
			alarms++
		}
	}
	assert.LessOrEqual(t, alarms, trials*5/100)
}

func TestAVanishedValueIsNoImprovement(t *testing.T) {
	var pairs []runPair
	for range 20 {
		pairs = append(pairs, runPair{before: &Run{Values: []expect.Value{2.}}, after: &Run{Values: []expect.Value{1.}}})
	}
	pairs[7].after.Values[0] = nil
	pairs[7].after.reproduce = "seed 7"
	for name, want := range map[string]string{"traffic.latency_ns.mean": undecided, "expect.heals.took_ns": worse} {
		d := FolderDiff{Changes: []metricChange{newMetricChange("", metric{name: name}, metric{name: name}, pairs)}}
		d.judgeChanges(0)
		assert.Equal(t, want, d.Changes[0].Result)
		assert.Equal(t, "seed 7", d.command())
	}
}

func TestACollapseInFewSeedsDoesNotPass(t *testing.T) {
	var pairs []runPair
	for _, after := range append(slices.Repeat([]float64{.9}, 17), .6, .6, .6) {
		pairs = append(pairs, runPair{before: &Run{Values: []expect.Value{.9}}, after: &Run{Values: []expect.Value{after}}})
	}
	m := metric{name: "traffic.availability"}
	d := FolderDiff{Changes: []metricChange{newMetricChange("", m, m, pairs)}}
	d.judgeChanges(.01)
	d.concludeChanges(defaultTolerance)
	assert.Equal(t, []string{"traffic.availability is far worse in 3 of 20 seeds; run more seeds"}, d.Gaps)
}
