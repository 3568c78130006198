package verdicts_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

// knownOutage is a scenario whose outage is as long as its silent cut, because the routing never takes the detour.
type knownOutage struct {
	text, rows string
	truth      time.Duration
	interval   time.Duration // between two messages of one pair; 0 unless they are periodic
	isResent   bool          // a session may wait for longer than the cut lasts
}

func drawKnownOutage(t *rapid.T) (o knownOutage) {
	tenths := func(least, most int, label string) time.Duration {
		return time.Duration(rapid.IntRange(least, most).Draw(t, label)) * 100 * time.Millisecond
	}
	kind := rapid.SampledFrom([]string{"messages", "requests", "reflections", "file"}).Draw(t, "kind")
	to := rapid.SampledFrom([]string{`"n1"`, `"each"`, `"random"`, `["n1", "n4"]`, `"*"`}).Draw(t, "to")
	arrivals := rapid.SampledFrom([]string{"periodic", "poisson"}).Draw(t, "arrivals")
	interval := time.Duration(rapid.SampledFrom([]int{100, 200, 300, 500, 1000, 4000}).Draw(t, "interval")) * time.Millisecond
	at := 10*time.Second + tenths(0, 99, "at") + 30*time.Millisecond
	o.truth = 20*time.Second - tenths(0, 195, "brevity")

	routing := `strategy = "shortest_path"`
	traffic := fmt.Sprintf(`kind = %q, from = "n0", to = %s, arrivals = %q, interval = "%v"`, kind, to, arrivals, interval)
	switch {
	case kind == "file":
		traffic, arrivals, to = `file = "rows.csv"`, "periodic", `"n1"`
		o.rows = fmt.Sprintf("source,destination,interval,count\nn0,n1,%v,%d\nn3,n4,100ms,550\n", interval, 55*time.Second/interval)
	case to == `"*"` && kind == "requests":
		traffic, to = fmt.Sprintf(`kind = "requests", from = "n1", to = "n0", arrivals = %q, interval = "%v"`, arrivals, interval), `"n0"`
	case to == `"*"` || kind == "reflections": // those are always broadcast
		traffic = strings.Replace(traffic, to, `"*"`, 1)
		to, routing = `"*"`, `strategy = "flood", max_hops = 2` // the detour to n1 has four
	}
	if arrivals == "periodic" && to != `"random"` && to[0] != '[' {
		o.interval = interval
	}
	o.isResent = to != `"*"` && rapid.IntRange(0, 3).Draw(t, "sessions") == 3
	o.text = fmt.Sprintf(`version = 5
seed = %d
duration = "60s"
topology = { kind = "ring", nodes = 5 }
link.loss = "%d%%"
routing = { %s }
session.enabled = %v
measure = { warmup = "5s", drain = "1s" }
traffic = [{ %s }]
fault = [{ kind = "partition", groups = [["n0"], ["n1"]], at = "%v", until = "%v" }]
`, rapid.IntRange(1, 999).Draw(t, "seed"), rapid.SampledFrom([]int{0, 0, 2}).Draw(t, "loss"), routing, o.isResent, traffic, at, at+o.truth)
	return o
}

var printedRange = regexp.MustCompile(`down for (\S+) to ([^;\s]+)`)

func TestOutageRangeHoldsTheTruth(t *testing.T) {
	t.Parallel()
	const latency = 10 * time.Millisecond // a cut also drops the packets that are on their way
	var ranges, decidable, unknown int
	rapid.Check(t, func(t *rapid.T) {
		o := drawKnownOutage(t)
		limits := []time.Duration{time.Minute, o.truth - latency, o.truth + latency, o.truth - 3*o.interval, o.truth + 3*o.interval}
		for _, limit := range limits {
			o.text += fmt.Sprintf("[[expect]]\nat_end = \"traffic.outage_ns <= '%v'\"\n", max(limit, latency))
		}
		s, err := load.File(scenariotest.Files("s.toml", o.text, "rows.csv", o.rows), "s.toml")
		require.NoError(t, err, o.text)
		results := scenariotest.Run(t, s, scenarios.Options{}).Expectations

		if printed := printedRange.FindStringSubmatch(results[0].Note); printed != nil {
			least, _ := time.ParseDuration(printed[1])
			most, _ := time.ParseDuration(printed[2])
			require.GreaterOrEqual(t, most, o.truth-latency, o.text)
			require.True(t, o.isResent || least <= o.truth+latency, "%v in\n%s", least, o.text)
			ranges++
		}
		for i, limit := range limits[1:] {
			switch verdict := results[i+1].Verdict; {
			case limit < o.truth:
				require.NotEqual(t, scenarios.Passed, verdict, "a false pass of %v in\n%s", limit, o.text)
			case limit > o.truth && !o.isResent:
				require.NotEqual(t, scenarios.Failed, verdict, "a false alarm at %v in\n%s", limit, o.text)
			}
			if isDense := o.interval > 0 && limit >= 10*o.interval; i >= 2 && isDense && !o.isResent {
				decidable++
				if results[i+1].Verdict == scenarios.Vacuous {
					unknown++
				}
			}
		}
	})
	t.Logf("%d ranges; %d of %d verdicts of dense, periodic traffic are unknown", ranges, unknown, decidable)
	assert.Positive(t, ranges)
	assert.LessOrEqual(t, unknown, 1+decidable/20)
}
