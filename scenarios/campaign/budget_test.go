package campaign

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testsize"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// A campaign would hide such an alarm, and pay for it with a whole run.
func TestRunsThatAreCutOffRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	cut := 0
	for seed := range testsize.Pick[sim.Seed](12, 200) {
		c := &Case{Scenario: Draw(seed + 1), cutAfter: 300 + 100*int(seed%40)}
		found, finished := c.examine(runsIf(drawnOracles(), func(*Case, string) bool { return false }))
		require.True(t, finished)
		require.Empty(t, found.signature, "seed %d: %s", seed+1, found.detail)
		if c.record.cut {
			cut++
			require.GreaterOrEqual(t, len(c.Events), c.cutAfter)
		}
		c.release()
	}
	require.Greater(t, cut, 5)
}

func TestLongRunIsCutOffUnlessItFails(t *testing.T) {
	t.Parallel()
	const long = 6 // has twice enoughEvents
	campaign, s := &Campaign{}, Draw(long)
	ran, found, _ := campaign.examineLarge(s)
	require.Empty(t, found.signature)
	assert.True(t, ran.Result.Interrupted)
	assert.Equal(t, Draw(long).Duration, s.Duration)

	// The run notices that it was cut off a little later. What fails until then counts too.
	s.Expects = []schema.Expect{{Name: "early", Always: fmt.Sprintf("links.transmissions < %d", ran.Result.Metrics.Links.Transmissions-100)}}
	ran, found, _ = campaign.examineLarge(s)
	assert.Equal(t, Signature("expectation early"), found.signature)
	assert.False(t, ran.Result.Interrupted)

	ran, _, _ = (&Campaign{Oracles: []Oracle{{Name: "order", Check: func(*Case) string { return "" }}}}).examineLarge(Draw(long))
	assert.False(t, ran.Result.Interrupted, "oracles of the user's own see whole runs")
	assert.NotEmpty(t, ran.Result.ScenarioSHA256, "and whole results, whatever their names")
}

func TestEveryOracleGetsFurtherRunsOfLargeScenarios(t *testing.T) {
	t.Parallel()
	got := map[string]bool{}
	for seed := range sim.Seed(2 * newProcessEvery) {
		if unlimited(seed) {
			continue
		}
		oracles := largeOracles(seed)
		for i, o := range oracles {
			oracles[i].Check = func(c *Case) string {
				if got[o.Name] {
					return ""
				}
				defer func() { got[o.Name] = c.compared != nil }()
				return o.Check(c)
			}
		}
		c := &Case{Scenario: Draw(seed), cutAfter: usualEvents}
		c.examine(oracles)
		c.release()
	}
	for _, o := range drawnOracles() {
		assert.Equal(t, needsFurtherRun(o), got[o.Name], o.Name)
	}
}

func TestBudgetNamesOraclesWithFurtherRuns(t *testing.T) {
	t.Parallel()
	for _, name := range slices.Concat(repeating, halfShare, slices.Collect(maps.Keys(ownRunOnly))) {
		assert.True(t, slices.ContainsFunc(drawnOracles(), func(o Oracle) bool { return o.Name == name && needsFurtherRun(o) }), name)
	}
}

func TestOracleWithoutAFurtherRunJudgesTheRunItself(t *testing.T) {
	t.Parallel()
	s := CloseUp(1, 0)
	c := &Case{Scenario: s, Mesh: must(s.Mesh()), Events: []trace.Event{
		{Seq: 1, Kind: trace.SessionOffer, Peer: 1},
		{Seq: 2, Kind: trace.SessionClose, Peer: 1},
		{Seq: 3, Kind: trace.SessionDrop, Peer: 1, Payload: trace.Payload{Why: "timeout"}},
	}}
	denied := runsIf(drawnOracles(), func(*Case, string) bool { return false })
	assert.Contains(t, denied[slices.IndexFunc(denied, func(o Oracle) bool { return o.Name == "sessions" })].Check(c), "is still waiting")
}
