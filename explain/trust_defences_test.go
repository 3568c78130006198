package explain_test

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

func TestExplainDefences(t *testing.T) {
	testsize.FullOnly(t)
	const (
		block = `action=[{at="1s",node="honest",kind="block",peer="adversaries"}]`
		warn  = `action=[{at="2s",node="n1",kind="warn",peer="n0",subject="n2"}]`
	)
	for _, c := range []struct {
		scenario, setting string
		explain           func(*explain.RecordedRun, string, string, time.Duration) (*explain.Explanation, error)
		peer              string
		at                time.Duration
		want              string
	}{
		{"on-off-liar", "seed=1", explain.ExplainTrust, "n5", 9, `(?s)limit of strikes.*\nstrike 1 at 2.01s \(event \d+\).*\nstrike 2 at 4.01s .*\nstrike 3 at 6.01s `},
		{"on-off-liar", "seed=1", explain.ExplainTrust, "n5", 5, `its latest strike, at 4.01s, was number 2 of 3`},
		{"on-off-liar", block, explain.ExplainTrust, "n5", 5, `blocked since 1s: an operator blocked n5 with a block action`},
		{"on-off-liar", warn, explain.ExplainTrust, "n2", 5, `the accusation by n1 does not count until 51.01s: n0 has trusted n1 for less than min_age \(50s\)`},
		{"sybils", "seed=1", explain.ExplainTrust, "n7+1", 31, `the vote on "vault-empty" by n7 does not count until 51.01s`},
		{"sybils", block, explain.ExplainRoute, "n6", 5, `(?s)^6 hops: .*the route avoids\n  n0 blocks its neighbour n7: an operator blocked n7`},
	} {
		s, err := load.File(fstest.MapFS{}, c.scenario, scenarios.WithSet(c.setting, "trust.min_age=50s", "trust.warnings=first_hand"))
		require.NoError(t, err)
		x, err := c.explain(past(t, s), "n0", c.peer, c.at*time.Second)
		require.NoError(t, err)
		assert.Regexp(t, c.want, tree(x))
	}
}

func TestExplainNamesTheThresholdOfBeta(t *testing.T) {
	s, err := load.File(fstest.MapFS{}, "on-off-liar", scenarios.WithSet("trust.model=beta", "trust.threshold=99%"))
	require.NoError(t, err)
	x, err := explain.ExplainTrust(past(t, s), "n0", "n1", 5*time.Second)
	require.NoError(t, err)
	assert.Contains(t, tree(x), "trusts no score below 0.990 (trust.threshold)")
}
