package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

// Right after the first message is sent, nothing is late or unanswered yet, even on a dead path.
func TestUndecidedMessagesProveNoCountOfMisses(t *testing.T) {
	for metric, kind := range map[string]string{
		"traffic.late":                "messages",
		"traffic.requests.unanswered": "requests",
		"traffic.requests.timed_out":  "requests",
	} {
		for cut, want := range map[string]string{"0s": scenarios.Failed, "5s": scenarios.Passed} {
			s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
link.latency = "5ms"
traffic = [{ kind = "`+kind+`", from = "n0", to = "n2", start = "1s", arrivals = "periodic", interval = "1s", deadline = "300ms" }]
fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "`+cut+`" }]
expect = [{ eventually = "`+metric+` == 0" }]`), "undecided.toml")
			require.NoError(t, err)
			assert.Equal(t, want, scenariotest.Run(t, s, scenarios.Options{}).Verdict, "%s, cut at %s", metric, cut)
		}
	}
}
