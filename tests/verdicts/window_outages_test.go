package verdicts_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

func loadWithProfile(t *testing.T, text, rows string) *schema.Scenario {
	s, err := load.File(scenariotest.Files("s.toml", text, "p.csv", rows), "s.toml")
	require.NoError(t, err)
	return s
}

// In each case, an outage from 5 s to 20 s makes the slowest latency long. The second one begins at 60 s.
func TestAnEarlierOutageDoesNotExcuseALaterOne(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		line = `version = 5
topology = { kind = "line", nodes = 3 }
session = { enabled = true, max_queue = 1000 }
routing.strategy = "shortest_path"
`
		traffic = "[[traffic]]\nfrom = 'n0'\nto = 'n2'\narrivals = 'periodic'\ninterval = '200ms'\n"
		profile = "link.latency = { profile = { file = 'p.csv' } }\n"
		early   = "[[fault]]\nkind = 'isolate'\nnodes = 'n1'\nat = '5s'\nuntil = '20s'\n"
		late    = "[[fault]]\nkind = 'isolate'\nnodes = 'n1'\nat = '60s'\nuntil = '63s'\n"
	)
	manyEntries := strings.Repeat(strings.Replace(traffic, "200ms", "500ms", 1), 30)
	forms := map[string]string{
		"stays":  "duration = '70s'\nexpect = [{ stays = \"last('10s').traffic.availability > '95%'\", from = '50s' }]\n",
		"at_end": "duration = '62900ms'\nexpect = [{ at_end = \"last('10s').traffic.availability > '95%'\" }]\n",
	}
	for _, c := range []struct{ name, text, lateText, rows, lateRows string }{
		{name: "fault", text: traffic + early, lateText: late},
		{name: "many entries", text: manyEntries + early, lateText: late},
		{
			name: "blackhole", text: traffic + early,
			lateText: "[[adversary]]\nnodes = 'n1'\nbehaviour = 'blackhole'\nat = '60s'\nuntil = '63s'\n",
		},
		{
			name: "profile loses everything", text: profile + traffic,
			rows: "time,loss\n0s,0%\n5s,100%\n20s,0%\n", lateRows: "60s,100%\n63s,0%\n",
		},
		{
			name: "a fault sets the profile",
			text: traffic + "[[fault]]\nkind = 'link_set'\nlinks = ['n0-n1']\nat = '1s'\nset.latency.profile.file = 'p.csv'\n",
			rows: "time,loss\n0s,0%\n5s,100%\n20s,0%\n", lateRows: "60s,100%\n63s,0%\n",
		},
		{
			name: "profile fades", text: profile + traffic,
			rows: "time,bandwidth\n0s,1Mbit/s\n5s,100bit/s\n20s,1Mbit/s\n", lateRows: "60s,100bit/s\n63s,1Mbit/s\n",
		},
		{
			name: "profile lags", text: profile + traffic,
			rows: "time,latency\n0s,10ms\n5s,10s\n20s,10ms\n", lateRows: "60s,10s\n63s,10ms\n",
		},
		{
			name: "profile stalls", text: profile + traffic,
			rows: "time,bandwidth\n0s,1Mbit/s\n5s,0bit/s\n20s,1Mbit/s\n", lateRows: "60s,0bit/s\n63s,1Mbit/s\n",
		},
	} {
		for form, expectation := range forms {
			t.Run(c.name+"/"+form, func(t *testing.T) {
				once := loadWithProfile(t, line+expectation+c.text, c.rows)
				assert.Equal(t, scenarios.Passed, scenariotest.Run(t, once, scenarios.Options{}).Expectations[0].Verdict)

				twice := loadWithProfile(t, line+expectation+c.text+c.lateText, c.rows+c.lateRows)
				result := scenariotest.Run(t, twice, scenarios.Options{}).Expectations[0]
				assert.Equal(t, scenarios.Failed, result.Verdict)
				assert.Regexp(t, `overdue deliveries in the last 10s: \d+ of \d+; .* availability_within`, result.Note)
			})
		}
	}
}

func TestAWindowHasTheSameValueWhetherOrNotASinkReadsTheHops(t *testing.T) {
	t.Parallel()
	s := loadWithProfile(t, `duration = "12s"
topology = { kind = "line", nodes = 4 }
link.latency = { profile = { file = "p.csv" } }
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "200ms" }]
`, "time,latency,loss\n0s,600ms,0%\n2s,600ms,100%\n3s,600ms,0%\n")
	availability := func(sinks ...trace.Sink) any {
		o := scenarios.Options{Sinks: sinks, Formulas: []string{"last('6s').traffic.availability"}}
		return scenariotest.Run(t, s, o).Formulas[0].Value
	}
	assert.Equal(t, availability(new(analysis.Recording)), availability())
}

func TestWindowedLatencyChecksMentionOverdueMessages(t *testing.T) {
	t.Parallel()
	s := loadWithProfile(t, `version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
session.enabled = true
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "200ms" }]
fault = [{ kind = "isolate", nodes = "n1", at = "17s" }]
expect = [
  { at_end = "last('5s').traffic.in_time('2s') > '95%'" },
  { at_end = "last('10s').traffic.latency_ns.p95 < '200ms'" },
]
`, "")
	for _, result := range scenariotest.Run(t, s, scenarios.Options{}).Expectations {
		assert.Equal(t, scenarios.Failed, result.Verdict, result.Expr)
		assert.Contains(t, result.Note, "a limit of at most a third of the window", result.Expr)
	}
}

func TestAWindowExcusesRetransmissionsOnLossyLinks(t *testing.T) {
	t.Parallel()
	s := loadWithProfile(t, `version = 5
seed = 79
duration = "62s"
topology = { kind = "grid", rows = 2, columns = 4 }
link = { bandwidth = "64kbit/s", latency = "20ms", loss = "15%" }
routing = { strategy = "link_state", max_hops = 16 }
session = { enabled = true }
traffic = [{ rate = "1/s", start = "5s", stop = "80s" }]
expect = [{ at_end = "last('20s').traffic.availability > 0.98" }]
`, "")
	assert.Equal(t, scenarios.Passed, scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Verdict)
}
