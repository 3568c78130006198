package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

func TestMutedRunsAddOnlyLossesToMeasuredWarnings(t *testing.T) {
	code, losses := run.Warning{Kind: "local_state"}, run.Warning{Kind: "undelivered"}
	var r scenarios.Result
	r.AllWarnings = []run.Notice{{Warning: code}, {Warning: losses}}
	r.MeasuredWarnings = []run.Warning{code, losses}
	all, measured := despiteMuting(&r)
	assert.Equal(t, r.AllWarnings, all)
	assert.Equal(t, []run.Warning{losses}, measured)
}
