package verdicts

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
)

// A hold keeps the work back from 20 s to 50 s. The grace period of 700 ms ends between two events.
func TestProtocolWorkIsJudgedWhenItBecomesOverdue(t *testing.T) {
	t.Parallel()
	const pair = `version = 5
duration = "60s"
topology = { kind = "line", nodes = 2 }
trust.settle = "700ms"
knowledge.facts = [{ id = "bridge", domain = "roads", known_by = "*" }]
fault = [{ kind = "hold", links = "n0-n1", at = "20s", until = "50s" }]
`
	const once = `from = "n1", to = "n0", start = "30s", arrivals = "periodic", interval = "1ns", count = 1`
	for metric, work := range map[string]string{
		"handshakes.overdue": `traffic = [{ kind = "handshakes", ` + once + ` }]`,
		"claims.overdue": `handshake.auto = "all"
traffic = [{ kind = "claims", domain = "roads", ` + once + ` }]`,
	} {
		r, _ := scenariotest.Events(t, fmt.Sprintf("%s%s\nexpect = [{ always = '%s == 0' }]", pair, work, metric))
		assert.Equal(t, scenarios.Failed, r.Verdict, metric)
		assert.EqualValues(t, 30700*time.Millisecond+1, r.Expectations[0].AtNS, metric)
	}
}

// The link is cut at 20 s for good, or for a second. A window of 15 s still has older messages at the deadline.
func TestValueFromBeforeANamedFaultMeetsNoDeadline(t *testing.T) {
	t.Parallel()
	const ring = `version = 5
duration = "60s"
topology = { kind = "ring", nodes = 4 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "500ms" }]
fault = [{ name = "cut", kind = "link_down", links = "n0-n1", at = "20s" }]
routing.strategy = "shortest_path"
expect = [{ settles = "last('15s').traffic.availability >= '90%'", after = "cut", limit = "3s" }]
`
	const stop, heal = "traffic[0].stop=19s", "fault[0].until=21s"
	within := func(after string) string {
		return `expect=[{ within = "last('15s').traffic.availability >= '90%'", after = "` + after + `", limit = "3s" }]`
	}
	for _, c := range []struct {
		set     []string
		verdict string
	}{
		{nil, scenarios.Passed},
		{[]string{heal}, scenarios.Passed},
		{[]string{stop}, scenarios.Vacuous},
		{[]string{stop, heal}, scenarios.Vacuous},
		{[]string{stop, "duration=22s"}, scenarios.Vacuous},
		{[]string{heal, within("cut")}, scenarios.Passed},
		{[]string{heal, within("*")}, scenarios.Passed},
		{[]string{stop, heal, within("cut")}, scenarios.Vacuous},
		{[]string{stop, heal, within("*")}, scenarios.Vacuous},
	} {
		r, _ := scenariotest.Events(t, ring, c.set...)
		x := r.Expectations[0]
		assert.Equal(t, c.verdict, x.Verdict, c.set)
		if c.verdict == scenarios.Vacuous {
			assert.Contains(t, x.Note, "only for messages from before the fault", c.set)
		}
	}
}
