package features_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// allowedRuns has the scenarios on which the reference models must raise no alarm.
const allowedRuns = "../../selfcheck/testdata/allowed/"

// The comment in each file explains its expectations.
func TestRareCombinationsOfFeatures(t *testing.T) {
	for _, name := range []string{
		"outage-frees-the-uplink", "crash-during-a-hold", "detour-around-a-stall", "detour-around-a-recorded-stall",
		"payload-beyond-its-size", "reply-sizes-of-flow-files",
	} {
		s, err := load.File(nil, allowedRuns+name+".toml")
		require.NoError(t, err)
		result := scenariotest.Run(t, s, scenarios.Options{})
		require.NotEmpty(t, result.Expectations, name)
		for _, e := range result.Expectations {
			assert.Equal(t, scenarios.Passed, e.Verdict, "%s: %s; %s", name, e.Value, e.Note)
		}
	}
}

func TestOverrideDropsUnreadMessages(t *testing.T) {
	text, err := os.ReadFile(allowedRuns + "override-with-a-slow-reader.toml")
	require.NoError(t, err)
	_, events := scenariotest.Events(t, string(text))
	var unread []int64
	for _, e := range events {
		if e.Kind == trace.SessionDrop && e.Why == "unread" {
			unread = append(unread, e.N)
		}
	}
	assert.Equal(t, []int64{1, 2, 3, 4}, unread)
}
