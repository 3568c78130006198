package campaign_test

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// The timer is too short for lossy links. Its default would be too long for the deadline.
func TestShrinkingKeepsATimerTooShort(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const links = "source,target,loss\nn0,n1,8%\nn1,n2,8%\nn3,n4,8%\nn4,n5,8%\nn0,n3,8%\nn1,n4,8%\nn2,n5,8%\n"
	const text = `version = 5
duration = "2m"
topology = { kind = "file", path = "links.csv" }
routing = { strategy = "distance_vector", metric = "etx", hello_interval = "4s", advertise_interval = "16s", dead_interval = "11s", max_hops = 255 }
fault = [{ name = "failure", kind = "crash", nodes = "n1", at = "30s" }]
expect = [{ settles = "routing.converged", after = "failure", limit = "25s" }]
`
	s, err := load.File(fstest.MapFS{"babel.toml": {Data: []byte(text)}, "links.csv": {Data: []byte(links)}}, "babel.toml")
	require.NoError(t, err)
	got, err := campaign.Shrinker{}.Shrink(s)
	require.NoError(t, err)
	assert.Equal(t, s.Routing, got.Scenario.Routing)
	assert.False(t, runWith(t, got.Scenario, "routing.dead_interval=11s").OK)
	assert.True(t, runWith(t, got.Scenario, "routing.dead_interval=20s").OK)
}

func TestShrinkingKeepsTheRoutingStrategy(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
seed = 6
duration = "20m"
topology = { kind = "field", nodes = 5, area = "1km", range = "3km" }
radio.preset = "long_fast"
routing = { strategy = "managed_flood", max_hops = 1 }
measure.drain = "1m"
traffic = [{ to = "*", interval = "90s", size = 40, ack = false }]
expect = [{ at_end = "traffic.availability == 1" }]
`))
	require.NoError(t, err)
	assert.Equal(t, "managed_flood", got.Scenario.Routing.Strategy)
	assert.True(t, runWith(t, got.Scenario, "traffic[0].ack=true").OK)
}

// The message is lost whatever these settings are, so only the rule keeps them.
func TestShrinkingKeepsProtocolSettingsOfNodesAndTraffic(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "2s"
topology = { kind = "line", nodes = 2 }
node = [{ id = "n0", anchors = ["n1"], max_hops = 7 }]
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", max_hops = 13 }]
fault = [{ kind = "isolate", nodes = "n1", at = "0s" }]
expect = [{ at_end = "traffic.lost == 0" }]
`))
	require.NoError(t, err)
	for _, setting := range []string{"anchors = ", "max_hops = 7", "max_hops = 13"} {
		assert.Contains(t, string(got.Scenario.TOML()), setting)
	}
}

// Any smaller workload would fail too, even after the user has corrected the bound.
func TestShrinkingWithoutARepairKeepsTheWorkloadAndItsTime(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "4s"
topology = { kind = "line", nodes = 5 }
traffic = [{ from = "n1", to = "n3", arrivals = "periodic", interval = "1s", count = 3 }]
expect = [{ at_end = "traffic.delivered == 3000000" }]
`))
	require.NoError(t, err)
	require.Empty(t, got.Repair.Causes)
	assert.NotEmpty(t, got.Kept)
	assert.EqualValues(t, 3, runWith(t, got.Scenario).Metrics.Traffic.Delivered)
}

func TestShrinkingStopsHalvingAtAReadableTime(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "10s"
fuzz.heal_by = "7s"
topology = { kind = "line", nodes = 2 }
link.loss = "100%"
traffic = [{ from = "n0", to = "n1", rate = "5/s" }]
expect = [{ at_end = "traffic.lost == 0" }]
`))
	require.NoError(t, err)
	assert.Equal(t, 100*time.Millisecond, got.Scenario.Fuzz.HealBy)
}

// With the default latency, which is the repair, even a line would meet the deadline.
func TestShrinkingDoesNotSpendAGenerousRepairOnLongerRoutes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "1s"
topology = { kind = "full", nodes = 4 }
link.latency = "100ms"
handshake.auto = "all"
expect = [{ eventually = "handshakes.completed == 12", by = "150ms" }]
`))
	require.NoError(t, err)
	assert.True(t, runWith(t, got.Scenario, "link.latency=40ms").OK, "%s", got.Scenario.TOML())
}
