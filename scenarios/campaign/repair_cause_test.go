package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain/fixes"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/verdict/failure"
)

func TestAMereCauseIsNotStoredAsAFix(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast", duty_cycle = "1%" }
routing.max_hops = 1
session.enabled = true`), "s.toml")
	require.NoError(t, err)
	resets := map[string]fixes.Change{}
	for _, part := range fixes.Parts(s) {
		resets[part.Name] = part
	}
	repairOf := func(changes ...fixes.Change) *Repair {
		passed := fixes.Outcome{Verdict: scenarios.Passed, Failure: "expectation fast", QuotedFailure: `expectation "fast"`}
		found := fixes.Findings{Trials: []fixes.Trial{{Repair: changes, Outcome: passed}}}
		r := newRepair(s, &fixes.Search{Scenario: s}, found)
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
