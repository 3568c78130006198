package verdicts_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/verdict/expect"
)

func TestCutsAreOutages(t *testing.T) {
	t.Parallel()
	const (
		passed, failed, unknown = scenarios.Passed, scenarios.Failed, scenarios.Vacuous

		ideal = `routing.strategy=shortest_path`
		named = `expect[0].name="back"`
	)
	type set = []string
	for _, c := range []struct {
		name          string
		set           set
		verdict, note string
	}{
		{"for good", nil, failed, `50s (never ends); the longest outage was from n0 to n2, after the partition fault on n0–n1 began at 20s; ` +
			`no path joins them any more; add a link, check only another flow, or add "cut_off" to allow_warnings`},
		{"for good, just before the end", set{`fault[0].at=69.4s`}, failed, "600ms (never ends)"},
		{"for a while", set{ideal, `fault[0].until=40s`}, failed, "no path joined them for 20s of that time"},
		{"within the limit", set{ideal, `fault[0].until=30s`}, passed, "down for 10s to 10.5s"},
		{"until after the end", set{`fault[0].at=60s`, `fault[0].until=99s`}, failed, "10s (never ends)"},
		{"that recurs until after the end", set{ideal, `fault[0].until=30s`, `fault[0].every=45s`}, passed, "down for 10s to 10.5s"},
		{"of the only receiver, until after the end", set{`fault=[{kind="crash",nodes="n2",at="20s",until="600s"}]`},
			failed, "n2 is down for good"},
		{"of the only receiver, again and again", set{ideal, `fault=[{kind="crash",nodes="n2",at="20s",until="40s",every="32s"}]`},
			passed, "down for 0s"},
		{"since the warm-up", set{`fault[0].at=2s`}, failed, "began at 2s"},
		{"beside an unrelated change", set{`fault=[{kind="link_down",links="n0-n1",at="20s"},{kind="crash",nodes="n4",at="30s"}]`},
			failed, "after the link_down fault on n0–n1 began at 20s"},
		{"and then slow routes", set{`routing={strategy="link_state",hello_interval="5s",dead_interval="10s"}`, `measure.warmup=15s`, `fault[0].until=34.5s`,
			`expect[0].at_end="traffic.outage_ns <= '14.75s'"`}, failed, "no path joined them for 14.5s of that time"},
		{"of requests", set{`traffic[0].kind=requests`, `fault[0].until=40s`}, failed, "no path joined them for 20s"},
		{"of a session", set{`session.enabled=true`, `fault[0].until=40s`}, failed, "no path joined them for 20s"},
		{"of a broadcast", set{`routing.strategy=flood`, `traffic[0].to="*"`, `fault[0].until=40s`}, failed, "no path joined them for 20s"},
		{"that takes a single message", set{ideal, `traffic[0].interval=14s`, `fault[0].until=36s`}, failed, "= between 16s and 28s"},
		{"that is short, between sparse messages", set{ideal, `traffic[0].interval=10s`, `fault[0].at=15s`, `fault[0].until=27s`}, unknown, "add the traffic"},
		{"of the other direction", set{ideal, `link.loss=20%`, `fault=[{kind="link_down",links="n1->n0",at="20s",until="60s"}]`}, passed, "down for 0s to"},
		{"of nodes that may meet again", set{ideal, `fault=[]`, `duration=25s`, `topology={kind="contacts",path="away.csv"}`}, unknown, "no path for 5s"},
		{"of the only sender", set{`fault=[{kind="crash",nodes="n0",at="20s"}]`}, failed, "n0 is down for good"},
		{"of the only sender, just before the end", set{`fault=[{kind="crash",nodes="n0",at="67s"}]`}, failed, "3s (never ends)"},
		{"that is accepted", set{`allow_warnings=["cut_off"]`}, passed, "they had no path for 50s"},
		{"that is accepted by name", set{named, `allow_warnings=["cut_off:back"]`}, passed, "they had no path for 50s"},
		{"that another expectation accepts", set{named, `allow_warnings=["cut_off:other"]`}, failed, "no path joins them"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := loadFailover(t, append(set{`topology.kind=line`}, c.set...)...)
			result := scenariotest.Run(t, s, scenarios.Options{}).Expectations[0]
			assert.Equal(t, c.verdict, result.Verdict, result.Note)
			assert.Contains(t, result.Value+"; "+result.Note, c.note)
		})
	}
}

// Two cuts divide a line of five nodes into n0 and n1, n2 and n3, and n4.
func TestDemandedSplitExcusesOnlyItsOwnStreams(t *testing.T) {
	t.Parallel()
	const twoCuts = `fault=[{kind="link_down",links=["n1-n2","n3-n4"],at="20s"}]`
	for _, c := range []struct{ demand, to, faults, verdict string }{
		{"not route('n0', 'n2').up", `"n2"`, twoCuts, scenarios.Passed},
		{"not route('n3', 'n1').up", `["n1","n2","n3"]`, twoCuts, scenarios.Passed},
		{"not route('n3', 'n4').up", `"n2"`, twoCuts, scenarios.Failed},
		{"not route('n0', 'n2').up", `["n2","n4"]`, twoCuts, scenarios.Failed},
		{"not route('n0', 'n2').up and not route('n1', 'n4').up", `["n2","n4"]`, twoCuts, scenarios.Passed},
		{"routing.reachability < 1", `["n2","n4"]`, twoCuts, scenarios.Passed},
		{"routing.reachability < 1", `"n2"`, `fault=[{kind="crash",nodes="n2",at="20s"}]`, scenarios.Failed},
		{"not route('n0', 'n4').up", `"n2"`,
			`fault=[{kind="link_down",links="n3-n4",at="9s"},{kind="link_down",links="n0-n1",at="20s",until="50s"}]`, scenarios.Failed},
	} {
		s := loadFailover(t, `topology.kind=line`, `routing.strategy=shortest_path`, `traffic[0].to=`+c.to, c.faults,
			fmt.Sprintf(`expect=[{at_end="traffic.outage_ns <= '15s'"},{at_end=%q}]`, c.demand))
		results := scenariotest.Run(t, s, scenarios.Options{}).Expectations
		assert.Equal(t, c.verdict, results[0].Verdict, c)
		assert.Equal(t, scenarios.Passed, results[1].Verdict, c)
	}
}

// Idealised routing resumes at once, so the outage is as long as the cut.
func TestCutAgainstItsKnownLength(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		interval := rapid.SampledFrom([]time.Duration{100, 700, 3000}).Draw(t, "interval") * time.Millisecond
		at := time.Duration(rapid.IntRange(10_000, 20_000).Draw(t, "at")) * time.Millisecond
		truth := time.Duration(rapid.IntRange(100, 30_000).Draw(t, "length")) * time.Millisecond
		fault := rapid.SampledFrom([]string{
			`kind="link_down",links="n0-n1"`, `kind="partition",groups=[["n1"],["n2"]]`, `kind="crash",nodes="n1"`, `kind="isolate",nodes="n1"`,
		}).Draw(t, "fault")
		const latency = 10 * time.Millisecond
		s, err := load.Bytes([]byte(failover), "s.toml", scenarios.WithSet(
			`topology.kind=line`, `routing.strategy=shortest_path`, fmt.Sprintf(`traffic[0].interval=%v`, interval),
			fmt.Sprintf(`fault=[{%s,at="%v",until="%v"}]`, fault, at, at+truth),
			fmt.Sprintf(`expect=[{at_end="traffic.outage_ns <= '%v'"},{at_end="traffic.outage_ns <= '%v'"},{at_end="traffic.outage_ns <= '%v'"}]`,
				truth-latency, truth+latency, truth+2*interval+latency)))
		require.NoError(t, err)
		results := scenariotest.Run(t, s, scenarios.Options{}).Expectations
		if truth > interval+latency {
			require.Equal(t, scenarios.Failed, results[0].Verdict, results[0].Note)
		}
		require.NotEqual(t, scenarios.Passed, results[0].Verdict, results[0].Note)
		require.NotEqual(t, scenarios.Failed, results[1].Verdict, results[1].Note)
		require.Equal(t, scenarios.Passed, results[2].Verdict, results[2].Note)
	})
}

func TestFormulasSumCutsOverStreams(t *testing.T) {
	t.Parallel()
	s := loadFailover(t, `topology.kind=line`, `routing.strategy=shortest_path`, `traffic[0].to="each"`,
		`fault=[{kind="link_down",links="n2-n3",at="20s",until="30s"},{kind="link_down",links="n3-n4",at="40s",until="43s"}]`)
	got := scenariotest.Run(t, s, scenarios.Options{Formulas: []string{"traffic.outage_ns"}}).Formulas[0]
	assert.Equal(t, expect.Reading{Value: 10e9, WithoutCuts: 0.0, WithCuts: 23e9}, got)
}

// A record names the node that chance chose, as if the user had.
func TestVictimStaysOneInARecord(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, until := range []string{"", `,until="600s"`} {
		checkVictimsInRecords(t, `fault=[{kind="crash",nodes={random=1},at="20s"`+until+`}]`)
	}
}

func checkVictimsInRecords(t *testing.T, fault string) {
	victims := 0
	for seed := range 8 {
		s := loadFailover(t, fmt.Sprintf("seed=%d", seed), fault)
		first := scenariotest.Run(t, s, scenarios.Options{})
		require.Equal(t, scenarios.Passed, run.VerdictOfChecks(first))
		if first.Expectations[0].Outage.IsCutOff {
			victims++
		}
		header, err := run.TraceHeader(s)
		require.NoError(t, err)
		recorded, err := load.FromTrace(header)
		require.NoError(t, err)
		again := scenariotest.Run(t, recorded, scenarios.Options{})
		assert.Equal(t, scenarios.Passed, again.Verdict, seed)
		assert.Equal(t, first.ScenarioSHA256, again.ScenarioSHA256, seed)
	}
	assert.Positive(t, victims)
}
