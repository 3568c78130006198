package campaign_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const eightWalkers = `
duration = "1m"
topology = { kind = "field", nodes = 8, area = "200m", range = "80m" }
mobility = [{ kind = "random_waypoint", speed = "1.5m/s" }]
`

// A longer run counts only if it has the same past, so future contacts must not change the start of the run.
func TestBlameTriesALongerRunOfMovingNodes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	blamed, err := campaign.Blamer{}.Blame(parseWhole(t, eightWalkers+`
handshake.auto = "neighbours"
knowledge.facts = [{ id = "dock", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", interval = "5s", stop = "30s" }]
expect = [{ settles = "trust.levels.trusted == 56", by = "30s" }]`))
	require.NoError(t, err)
	assert.Equal(t, 180*time.Second, blamed.Repair.TrueAt.Round(time.Second))
}

func TestAPairThatMeetsLateLetsARunBeShortened(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const text = eightWalkers + "routing.strategy = 'gossip'\ntraffic = [{ rate = '1/s' }]\n"
	m, err := topology.New(parseWhole(t, text))
	require.NoError(t, err)
	late := m.Contacts[slices.IndexFunc(m.Contacts, func(c world.Contact) bool { return time.Duration(c.Start) > 30*time.Second })]
	for _, kind := range []string{`"link_down"`, `"link_set", set.loss = "100%"`, `"flap", mean_up = "1s", mean_down = "1s"`} {
		fault := fmt.Sprintf("fault = [{ kind = %s, at = '1s', links = ['%s-%s'] }]\n", kind, m.Nodes[late.From].ID, m.Nodes[late.To].ID)
		s, err := assemble.SelfContained(parseWhole(t, text+fault))
		require.NoError(t, err)
		short := runWith(t, s, "duration=5s")
		assert.Contains(t, fmt.Sprint(short.Untested), "don't meet during the run")
		assert.Equal(t, runWith(t, s, "duration=5s", "fault=[]").Metrics.Traffic, short.Metrics.Traffic)
	}
	shrunk, err := campaign.Shrinker{KeepNodes: true, Attempts: 100}.Shrink(parseWhole(t, text+`
fault = [{ kind = "link_set", set.loss = "100%", at = "1s", links = { random = "100%" } }]
expect = [{ always = "drops.loss == 0" }]`))
	require.NoError(t, err)
	assert.Less(t, shrunk.Scenario.Duration, 10*time.Second)
}

func TestFasterHellosRepairSilentBreaks(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	blamed, err := campaign.Blamer{}.Blame(parseWhole(t, `version = 5
duration = "30s"
topology = { kind = "contacts", path = "plan" }
routing = { strategy = "link_state", silent_breaks = true, hello_interval = "2s", dead_interval = "6s" }
traffic = [{ from = "a", to = "b", rate = "10/s", start = "10s", stop = "25s" }]
expect = [{ at_end = "traffic.delivery_ratio > 0.9" }]`, "plan", "source,target,start,end\na,b,0s,15s\na,c,0s,30s\nb,c,0s,30s\n"))
	require.NoError(t, err)
	assert.Equal(t, []string{"routing.dead_interval=750ms", "routing.hello_interval=250ms"}, blamed.Repair.Set)
}

// parseWhole reads a scenario that has its own duration.
func parseWhole(t *testing.T, text string, files ...string) *schema.Scenario {
	t.Helper()
	s, err := load.File(scenariotest.Files(append(files, "x.toml", text)...), "x.toml")
	require.NoError(t, err)
	return s
}
