package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/recovery"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

func TestFailureWasHiddenOnlyIfItOccursWithoutTheRepair(t *testing.T) {
	const healthy = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", stop = "800ms" }]
expect = [{ name = "arrive", at_end = "traffic.lost == 0" }]
`
	load := func(text string) *schema.Scenario {
		s, err := load.Bytes([]byte(text), "line.toml")
		require.NoError(t, err)
		return s
	}
	failureOf := func(s *schema.Scenario) oracle.Failure {
		r, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		f := oracle.MainFailure(r, nil)
		require.Equal(t, "arrive", f.ID.Name)
		return f
	}
	c := &Campaign{Scenario: (*scenarios.Scenario)(load(healthy))}
	cut := load(healthy + `fault = [{ kind = "link_down", links = "n1-n2", at = "300ms" }]`)
	lostToCut, outOfHops := failureOf(cut), failureOf(load(healthy+"routing.max_hops = 1"))
	require.NotEqual(t, lostToCut.ID.Cause, outOfHops.ID.Cause)
	unrelated := oracle.NewFailure(failure.Identity{Kind: failure.Expectation, Name: "other"}, "")

	for name, test := range map[string]struct {
		first, next oracle.Failure
		faults      *schema.Scenario
		hidden      bool
	}{
		"the faults cause the second failure": {unrelated, lostToCut, cut, true},
		"they cause other losses":             {unrelated, outOfHops, cut, false},
		"they cause no failure":               {unrelated, lostToCut, c.scenario(), false},
		"the first failure remains":           {lostToCut, lostToCut, cut, false},
	} {
		judged := judging{plan: recovery.PlanOf(c.scenario()), stage: recovery.DuringFaults}
		first := &Failure{Signature: test.first.Signature, judging: judged}
		hidden, _ := c.wasHidden(first, &seedResult{seed: cut.Seed, scenario: test.faults, failed: test.next, judging: judged})
		assert.Equal(t, test.hidden, hidden, name)
	}
}
