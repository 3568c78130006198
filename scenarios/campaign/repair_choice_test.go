package campaign_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

const busyLine = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 5 }
traffic = [{ rate = "2/s" }]
`

func TestOneRunFindsTheSettingThatTheFailurePointsTo(t *testing.T) {
	t.Parallel()
	const innocent = `fault = [{ kind = "pause", nodes = "n1", at = "1s", until = "1.01s" }]` + "\n"
	const arrives = `expect = [{ at_end = "traffic.lost == 0" }]`
	const allMeet = `expect = [{ at_end = "trust.levels.unknown == 0" }]`
	for want, text := range map[string]string{
		"routing.max_hops=4": "routing.max_hops = 2\n" + arrives,
		"link.loss=0%":       "link.loss = '30%'\n" + arrives,
		"handshake.auto=all": "handshake.auto = 'neighbours'\n" + allMeet,
	} {
		s := mustLoad(t, busyLine+innocent+text)
		failed := runWith(t, s)
		got := campaign.Repairer{Events: int64(failed.Events) * 3 / 2}.Repair(s, failed)
		assert.Equal(t, []string{want}, got.Set)
	}
}

func TestOneRunFindsThatWarningsAreOff(t *testing.T) {
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "8s"
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
trust.warnings = "none"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [
  { kind = "facts", from = "honest", to = "each", arrivals = "periodic", interval = "1s" },
  { kind = "facts", from = "n0", to = "n1", arrivals = "periodic", interval = "1s" },
  { kind = "facts", from = "n0", to = "n2", arrivals = "periodic", interval = "1s" },
]
adversary = [{ nodes = "n0", behaviour = "lie", at = "3s" }]
expect = [{ at_end = "trust.detection_ratio == 1" }]`)
	got := campaign.Repairer{Attempts: 1}.Repair(s, runWith(t, s))
	assert.Equal(t, []string{"trust.warnings=proof"}, got.Set)
}

func TestARepairDoesNotSilentlyDropTheTraffic(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const short = `expect = [{ at_end = "traffic.hops.max <= 2" }]`
	s := mustLoad(t, busyLine+short)
	assert.Empty(t, campaign.Repairer{}.Repair(s, runWith(t, s)).Set)

	s = mustLoad(t, busyLine+"routing.max_hops = 4\n"+short)
	assert.Empty(t, campaign.Repairer{}.Repair(s, runWith(t, s)).Set, "a lower hop limit would pass")
}

const splitGrid = `version = 5
duration = "20s"
topology = { kind = "grid", rows = 2, columns = 3 }
link.latency = "20ms"
fault = [{ name = "split", kind = "partition", groups = [["n0..n2"], ["*"]], at = "5s", until = "10s" }]
traffic = [{ rate = "10/s" }]
`

func TestALossDoesNotShrinkToAMessageInFlight(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, splitGrid+`expect = [{ at_end = "traffic.delivered == traffic.sent" }]`)
	require.Positive(t, runWith(t, s).Metrics.Traffic.InFlight)
	got, err := campaign.Shrinker{}.Shrink(s)
	require.NoError(t, err)
	assert.Positive(t, runWith(t, got.Scenario).Metrics.Traffic.Lost)
}

func TestARepairHidesTheStandInOfAFault(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, splitGrid+`routing.strategy = "shortest_path"
expect = [{ at_end = "traffic.lost == 0" }, { settles = "routing.converged", after = "split", limit = "1s" }]`)
	assert.Equal(t, `it passes without fault "split"`, campaign.Repairer{}.Repair(s, runWith(t, s)).String())
}
