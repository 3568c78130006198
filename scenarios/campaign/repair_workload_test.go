package campaign_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

func TestRepairsNameKnowledgeAndTraffic(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const healthy = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s" }]
adversary = [{ nodes = "n2", behaviour = "lie", at = "3s", until = "8s" }]
expect = [{ at_end = "trust('n0', 'n2') == 'blocked' && trust('n0', 'n1') == 'trusted'" }]
`
	for key, mistake := range map[string][2]string{
		"knowledge.facts[0].known_by": {`"*"`, `["n1", "n2"]`},
		"knowledge.facts[0].wrong_at": {`"*"`, `"*", wrong_at = ["n1"]`},
		"traffic[0].interval":         {`"1s"`, `"8s"`},
		"traffic[0].start":            {`"1s"`, `"1s", start = "9.5s"`},
		"traffic[0].stop":             {`"1s"`, `"1s", stop = "0.5s"`},
		"traffic[0].count":            {`"1s"`, `"1s", count = 1`},
		"traffic[0].from":             {`"1s"`, `"1s", from = "n0"`},
		"traffic[0].to":               {`"each"`, `["n1", "n2"]`},
	} {
		t.Run(key, func(t *testing.T) {
			s := mustLoad(t, strings.Replace(healthy, mistake[0], mistake[1], 1))
			assert.Contains(t, workingRepair(t, s).String(), key)
		})
	}
}

func TestMoreTrafficIsNoRepairForLosses(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
traffic = [{ rate = "5/s", stop = "2s" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s", until = "2s" }]
expect = [{ at_end = "traffic.availability > '80%'" }]`)
	assert.True(t, runWith(t, s, "traffic[0].stop=10s").OK)
	repair := workingRepair(t, s)
	assert.NotContains(t, repair.String(), "traffic")
	if fix := repair.Fix; fix != nil {
		assert.NotContains(t, fix.String(), "traffic")
	}
}

func TestMessagesThatTheEndCutsOffNeedADrain(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const text = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", start = "10ms" }]
expect = [{ at_end = "traffic.delivered == traffic.sent" }]
`
	assert.Equal(t, []string{"duration=11s", "measure.drain=1s"}, workingRepair(t, mustLoad(t, text+"link.latency = '500ms'")).Set)

	overloaded := mustLoad(t, text+"link.bandwidth = '15kbit/s'")
	assert.Contains(t, campaign.Repairer{Attempts: 12}.Repair(overloaded, runWith(t, overloaded)).String(), "link.bandwidth")
}

func TestSlightOverloadIsNoMissingDrain(t *testing.T) {
	t.Parallel()
	const text = `version = 5
duration = "5s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "25ms", start = "10ms", size = 1000 }]
expect = [{ at_end = "traffic.delivered == traffic.sent" }]
link.bandwidth = "314kbit/s"`
	s := mustLoad(t, text)
	failed := runWith(t, s)
	assert.InDelta(t, 3, failed.Metrics.Traffic.Waiting.Queues, 2)
	assert.Contains(t, campaign.Repairer{Attempts: 12}.Repair(s, failed).String(), "link.bandwidth")
}

func TestRepairNamesASourceThatLacksTheFact(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "20s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", domain = "ops", known_by = "*" }, { id = "g", domain = "news", known_by = "n0" }]
knowledge.sources = [{ uri = "wire", tier = "high", says = ["f"] }]
traffic = [
  { kind = "facts", domain = "ops", to = "each", interval = "1s", count = 3 },
  { kind = "claims", domain = "news", source = "wire", from = "n0", interval = "1s", start = "10s", stop = "15s" },
]
expect = [{ at_end = "claims.accepted == claims.sent" }]`)
	assert.Contains(t, workingRepair(t, s).String(), "knowledge.sources[0].says")
}

func TestShrinkingLeavesTimeForMoreStatements(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	shrunk, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "40s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
adversary = [{ nodes = "n1", behaviour = "lie" }]
traffic = [{ kind = "facts", from = "n1", to = "each", arrivals = "periodic", interval = "5s", start = "4s", count = 1 }]
expect = [{ at_end = "trust.missed_liars == 0" }]`))
	if assert.NoError(t, err) {
		assert.True(t, runWith(t, shrunk.Scenario, "traffic[0].count=6").OK)
	}
}
