package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/results/failure"
	"meshsim/scenarios"
	"meshsim/scenarios/internal/control"
)

func TestAMereCauseIsNotStoredAsAFix(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast", duty_cycle = "1%" }
routing.max_hops = 1
session.enabled = true`), "s.toml")
	require.NoError(t, err)
	resets := map[string]control.Change{}
	for _, part := range control.Parts(s) {
		resets[part.Name] = part
	}
	repairOf := func(changes ...control.Change) *Repair {
		passed := control.Outcome{Verdict: scenarios.Passed, Failure: "expectation fast", QuotedFailure: `expectation "fast"`}
		found := control.Findings{Trials: []control.Trial{{Repair: changes, Outcome: passed}}}
		r := newRepair(s, &control.Search{Scenario: s}, found)
		r.addOriginal(s, found)
		return r
	}
	for key, isFix := range map[string]bool{"routing.max_hops": true, "radio.duty_cycle": false, "session.enabled": false} {
		require.Contains(t, resets, key)
		stored := repairOf(resets[key]).store(s, failure.Identity{Kind: failure.Expectation})
		assert.NotNil(t, repairOf(resets[key]).Evidence, key)
		assert.Equal(t, isFix, stored != nil, key)
	}
	both := repairOf(resets["routing.max_hops"], resets["session.enabled"])
	assert.Contains(t, both.String(), `although another check fails (expectation "fast")`)
}
