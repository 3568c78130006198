package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestEachStageCountsItsRuns(t *testing.T) {
	t.Parallel()
	c := &Campaign{Scenario: (*scenarios.Scenario)(alwaysFailing(t)), Seed: 1, Runs: 1, Workers: 2, Attempts: 40}
	var order []string
	counts := map[string]int{}
	c.OnStage = func(stage string, runs int) {
		if runs == 0 {
			order = append(order, stage)
		} else {
			counts[stage]++
		}
		assert.Equal(t, counts[stage], runs, stage)
	}
	require.NoError(t, c.Save(must(c.Run()), t.TempDir()))
	assert.Equal(t, []string{confirming, findingCause, reducing, checking}, order)
	assert.Positive(t, counts[findingCause])
	assert.Positive(t, counts[reducing])
}
