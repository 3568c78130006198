package campaign

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// A campaign would hide such an alarm, and pay for it with a whole run.
func TestRunsThatAreCutOffRaiseNoAlarm(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	cut := 0
	for seed := range testsize.Pick[sim.Seed](12, 200) {
		limit := 300 + 100*int(seed%40)
		c, found, finished := oracle.Examine(swarm.Draw(seed+1), runsIf(ofCommand().drawnOracles(), func(*Case, Oracle) bool { return false }), oracle.Options{CutAfter: limit})
		require.True(t, finished)
		require.Empty(t, found.Signature, "seed %d: %s", seed+1, found.Detail)
		if oracle.WasCut(c) {
			cut++
			require.GreaterOrEqual(t, len(c.Events), limit)
		}
		oracle.Release(c)
	}
	require.Greater(t, cut, 5)
}

func TestLongRunIsCutOffUnlessItFails(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	long := func() *schema.Scenario { // has more than twice enoughEvents
		s := &schema.Scenario{Seed: 2, Duration: 10 * time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 4}}}
		s.Traffic = []schema.Traffic{{Interval: 2 * time.Millisecond}}
		return must(load.Bytes(s.TOML(), "long.toml"))
	}
	campaign, s := ofCommand(), long()
	ran, found, _ := campaign.examineLarge(s)
	require.Empty(t, found.Signature)
	assert.True(t, ran.Result.Interrupted)
	assert.Equal(t, long().Duration, s.Duration)

	fullSize := long()
	for !swarm.FullSize(fullSize.Seed) {
		fullSize.Seed++
	}
	whole, _, _ := campaign.examineLarge(fullSize)
	assert.False(t, whole.Result.Interrupted)

	// The run notices that it was cut off a little later. What fails until then counts too.
	s.Expects = []schema.Expect{{Name: "early", Always: fmt.Sprintf("links.transmissions < %d", ran.Result.Metrics.Links.Transmissions-100)}}
	ran, found, _ = campaign.examineLarge(s)
	assert.Equal(t, Signature("expectation early"), found.Signature)
	assert.False(t, ran.Result.Interrupted)

	ran, _, _ = (&Campaign{Oracles: []Oracle{{Name: "order", Check: func(*Case) string { return "" }}}}).examineLarge(long())
	assert.False(t, ran.Result.Interrupted, "oracles of the user's own see whole runs")
	assert.NotEmpty(t, ran.Result.ScenarioSHA256, "and whole results, whatever their names")
}

func TestEveryOracleGetsFurtherRunsOfLargeScenarios(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got := map[string]bool{}
	for seed := range sim.Seed(2 * newProcessEvery) {
		if unlimited(seed) {
			continue
		}
		oracles := ofCommand().largeOracles(seed)
		for i, o := range oracles {
			oracles[i].Check = func(c *Case) string {
				if got[o.Name] {
					return ""
				}
				defer func() { got[o.Name] = oracle.Compared(c) != nil }()
				return o.Check(c)
			}
		}
		c, _, _ := oracle.Examine(swarm.Draw(seed), oracles, oracle.Options{CutAfter: usualEvents})
		oracle.Release(c)
	}
	for _, o := range ofCommand().drawnOracles() {
		assert.Equal(t, needsFurtherRun(o), got[o.Name], o.Name)
	}
}

func TestOnlyOraclesWithFurtherRunsHaveACost(t *testing.T) {
	t.Parallel()
	for _, o := range allOracles {
		if !needsFurtherRun(o) {
			assert.Zero(t, oracle.CostOf(o), o.Name)
		}
	}
}

func TestOracleWithoutAFurtherRunJudgesTheRunItself(t *testing.T) {
	t.Parallel()
	s := swarm.CloseUp(1, 0)
	c := &Case{Scenario: (*scenarios.Scenario)(s), Mesh: must(topology.New(s)), Events: []trace.Event{
		{Seq: 1, Kind: trace.SessionOffer, Peer: 1},
		{Seq: 2, Kind: trace.SessionClose, Peer: 1},
		{Seq: 3, Kind: trace.SessionDrop, Peer: 1, Payload: trace.Payload{Why: "timeout"}},
	}}
	denied := runsIf(ofCommand().drawnOracles(), func(*Case, Oracle) bool { return false })
	assert.Contains(t, denied[slices.IndexFunc(denied, func(o Oracle) bool { return o.Name == "sessions" })].Check(c), "is still waiting")
}

func needsFurtherRun(o Oracle) bool { return oracle.CostOf(o).Derives || oracle.CostOf(o).Repeats }
