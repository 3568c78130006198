package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/verdict/failure"
)

func TestASampledRunEndsOnlyWhenItsOwnExpectationFails(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "crash", nodes = "n2", at = "2s" }]
expect = [{ name = "fails", always = "node('n2').up" }, { name = "passes", always = "node('n0').up" }]`), "test.toml")
	require.NoError(t, err)
	targetOf := func(name, expr string) *target {
		return &target{expectation: failure.Identity{Kind: failure.Expectation, Name: name, Expr: expr}}
	}

	fails := targetOf("fails", "node('n2').up")
	short := fails.outcomeUntilFailed(s)
	assert.Equal(t, scenarios.Failed, short.Verdict)
	assert.Less(t, short.Events, fails.outcome(s).Events/2)

	passes := targetOf("passes", "node('n0').up")
	assert.Equal(t, passes.outcome(s), passes.outcomeUntilFailed(s))
}
