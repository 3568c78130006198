package verdicts

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/verdict/expect"
)

func TestTrustWaitsForStatementsOfPausedNodes(t *testing.T) {
	t.Parallel()
	for times, want := range map[string]string{
		`at = "500ms"`:               expect.Failed,
		`at = "500ms", until = "2s"`: expect.Passed,
		`at = "2s"`:                  expect.Passed, // all nodes already trust each other
	} {
		r := resultOf(t, twoStatements+`fault = [{ kind = "pause", nodes = "*", `+times+` }]`, `at_end = "trust.converged"`)
		assert.Equal(t, want, r.Verdict, times)
	}
}

// The statements are due at 1 s and 7 s.
func TestTrustWaitsForStatementsOfCrashedNodes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, knownBy, until, lose, want string }{
		{"both statements are missed", `"*"`, "7100ms", "nothing", expect.Failed},
		{"both are missed, and the state is lost", `"*"`, "7100ms", "state", expect.Failed},
		{"the second arrives", `"*"`, "2s", "nothing", expect.Passed},
		{"the node had nothing to state", `"n1..n3"`, "7100ms", "nothing", expect.Passed},
	} {
		text := strings.Replace(twoStatements, `"*"`, c.knownBy, 1) + "trust.settle = \"1ms\"\n" +
			fmt.Sprintf(`fault = [{ kind = "crash", nodes = "n0", at = "500ms", until = %q, lose = %q }]`, c.until, c.lose)
		assert.Equal(t, c.want, resultOf(t, text, `at_end = "trust.converged"`).Verdict, c.name)
	}
}

// The second core records the first statement, which arrived, after the run has already missed the second.
// Only the second would have convinced n1. The run ends before n0 can restate anything.
func TestMissedStatementCountsOnTheSecondCore(t *testing.T) {
	t.Parallel()
	const text = `topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
trust = { settle = "1ms", verify = "local" }
knowledge.facts = [{ id = "private", known_by = "n0" }, { id = "public", known_by = "*" }]
traffic = [{ kind = "facts", from = "n0", to = "n1", arrivals = "periodic", interval = "6s", start = "1s", count = %d }]
fault = [{ kind = "crash", nodes = "n0", at = "6s", until = "9999500us", lose = "nothing" }]`
	for statements, converged := range map[int]bool{1: true, 2: false} {
		s := scenariotest.MustParse(t, fmt.Sprintf(text, statements))
		for _, secondCore := range []bool{false, true} {
			r, err := run.Run(s, scenarios.Options{SecondCore: secondCore})
			require.NoError(t, err)
			assert.Equal(t, converged, r.Metrics.Trust.Converged, "%d statements, second core: %v", statements, secondCore)
		}
	}
}

// The nodes shake hands only once, so nothing tells them that a peer has forgotten their statements.
func TestForgottenTrustIsNotConvergence(t *testing.T) {
	t.Parallel()
	const mesh = `version = 5
duration = "40s"
topology = { kind = "full", nodes = 4 }
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [
  { kind = "facts", to = "each", arrivals = "periodic", interval = "15s", start = "2s", count = 1 },
  { kind = "handshakes", to = "each", arrivals = "periodic", interval = "1s", count = 1 },
]
fault = [{ kind = "crash", nodes = "n0", at = "10s", until = "11s", lose = "state" }]
expect = [{ at_end = "trust.converged" }]
`
	for _, c := range []struct {
		set     []string
		trusted int64
		want    string
	}{
		{nil, 9, expect.Failed},
		{[]string{`fault[0].nodes="*"`}, 0, expect.Failed},
		{[]string{"fault[0].lose=nothing"}, 12, expect.Passed},
		{[]string{"traffic[0].count=2"}, 12, expect.Passed},
		{[]string{"handshake.auto=all"}, 12, expect.Passed},
	} {
		s, err := load.File(scenariotest.Files("x.toml", mesh), "x.toml", scenarios.WithSet(c.set...))
		require.NoError(t, err)
		r := scenariotest.Run(t, s, scenarios.Options{})
		assert.Equal(t, c.trusted, r.Metrics.Trust.Levels.Trusted, c.set)
		assert.Equal(t, c.want, r.Verdict, c.set)
	}
}

// n3 can't meet the liar again after its restarts, because the liar's neighbours block it.
const twoRestarts = `version = 5
duration = "70s"
topology = { kind = "ring", nodes = 6 }
routing.strategy = "link_state"
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "5s", count = 3 }]
adversary = [{ nodes = "n0", behaviour = "lie", at = "6s" }]
fault = [
  { kind = "crash", nodes = "n3", at = "15s", until = "16s", lose = "state" },
  { kind = "crash", nodes = "n3", at = "50s", until = "51s", lose = "state" },
]
`

func TestTrustAfterRepeatedRestarts(t *testing.T) {
	t.Parallel()
	const churn = `{kind="churn",nodes="n3",lose="state",at="1s",` +
		`outages=[{node="n3",at="15s",until="16s"},{node="n3",at="50s",until="51s"}]`
	for _, c := range []struct {
		set       string
		converged bool
		missed    int64
	}{
		{"trust.warnings=proof", true, 0},
		{"trust.warnings=none", true, 3}, // only its two neighbours block it
		{`fault=[{kind="crash",nodes="n3",at="15s",until="16s",lose="state",every="35s"}]`, false, 0},
		{"fault=[" + churn + "}]", false, 0},
		{"fault=[" + churn + `,until="52s"}]`, true, 0},
	} {
		s, err := load.File(scenariotest.Files("x.toml", twoRestarts), "x.toml", scenarios.WithSet(c.set))
		require.NoError(t, err)
		got := scenariotest.Run(t, s, scenarios.Options{}).Metrics.Trust
		assert.Equal(t, c.converged, got.Converged, c.set)
		assert.EqualValues(t, 5, got.MetLiars, c.set)
		assert.Equal(t, c.missed, got.MissedLiars, c.set)
	}
}
