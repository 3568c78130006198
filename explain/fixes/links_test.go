package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

func TestAQueueThatAnOutageFillsIsTriedFirst(t *testing.T) {
	const sessions, outage = "session.enabled = true\n", `fault = [{ kind = "isolate", nodes = "n1", at = "2s", until = "5s" }]`
	overflows := func(*schema.Scenario) Outcome {
		return Outcome{Verdict: scenarios.Failed, MainLoss: "overflow", Overflowed: 22}
	}
	assert.Empty(t, stubSearch(t, sessions, "traffic.lost == 0", overflows).remedies(), "a longer queue may hide an overload")
	remedies := stubSearch(t, sessions+outage, "traffic.lost == 0", overflows).remedies()
	require.Len(t, remedies, 1)
	assert.Equal(t, "session.max_queue=128", remedies[0][0].Name+"="+remedies[0][0].Value)
}

func TestLosslessLinksAreNoFix(t *testing.T) {
	c := stubSearch(t, "links = [{ from = 'n0', to = 'n1', loss = '5%' }]", "traffic.lost == 0", alwaysFails)
	passed := Outcome{Verdict: scenarios.Passed}
	all := Trial{Repair: Repair{noRandomLoss}, Outcome: passed}
	one := Trial{Repair: removals(c.Scenario), Outcome: passed}
	assert.True(t, c.OnlyNamesCause(all))
	assert.True(t, c.OnlyNamesCause(one))

	c.Redraw = c.Scenario.WithSeed
	assert.True(t, c.OnlyNamesCause(all))
	assert.False(t, c.OnlyNamesCause(one), "an operator can mend a link that generated faults expose")

	c.Redraw, c.Recorded = nil, &failure.Repair{}
	assert.True(t, c.OnlyNamesCause(all))
	assert.False(t, c.OnlyNamesCause(one), "a campaign has recorded it")
}

func TestAFloodGetsMoreHopsFirstOnlyIfAShortestPathNeedsThem(t *testing.T) {
	const flood = "routing = { strategy = 'flood', max_hops = 1 }\ntraffic = [{ rate = '1/s' }]\n"
	const detour = `fault = [{ kind = "link_down", links = ["n0-n1"], at = "2s" }]`
	outOfHops := func(*schema.Scenario) Outcome { return Outcome{Verdict: scenarios.Failed, OutOfHops: true} }
	assert.Empty(t, stubSearch(t, flood, "traffic.lost == 0", outOfHops).remedies())
	assert.Len(t, stubSearch(t, flood+detour, "traffic.lost == 0", outOfHops).remedies(), 1)
}
