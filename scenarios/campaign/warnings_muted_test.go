package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

func TestMutedRunsKeepOnlyWarningsAboutCodeAndLosses(t *testing.T) {
	r := scenarios.Result{AllWarnings: []run.Notice{{Kind: "local_state"}, {Kind: "undelivered"}, {Kind: "hop_limit"}}}
	assert.Equal(t, r.AllWarnings[:2], despiteMuting(&r))
}
