package sweep

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/verdict/expect"
)

func TestUnevenLossesDoNotPass(t *testing.T) {
	for first, want := range map[float64]string{.999: undecided, 1: noClearChange} {
		var pairs []runPair
		for _, after := range []float64{first, .999, .995, .995, .995, .995, .995, .94} {
			pairs = append(pairs, runPair{before: &Run{Values: []expect.Value{.999}}, after: &Run{Values: []expect.Value{after}}})
		}
		m := metric{name: "traffic.availability"}
		d := FolderDiff{Changes: []metricChange{newMetricChange("", m, m, pairs)}}
		d.judgeChanges(.01)
		assert.Equal(t, want, d.Changes[0].Result)
	}
}

func TestBreaksWithoutRepairsDoNotPass(t *testing.T) {
	runs := map[bool]*Run{true: {Verdict: scenarios.Failed, unmet: []string{`expectation "a"`}}, false: {Verdict: scenarios.Passed}}
	for failures, gaps := range map[int]int{3: 0, 6: 1} {
		var pairs []runPair
		for i := range 10 {
			pairs = append(pairs, runPair{before: runs[i < 2], after: runs[i < failures]})
		}
		var d FolderDiff
		d.compareVerdicts("", pairs)
		assert.Len(t, d.Gaps, gaps)
	}
}
