package explain_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
)

func TestPassesOverAFailedRun(t *testing.T) {
	const (
		line = `version = 5
duration = "12s"
topology = { kind = "line", nodes = 4 }
link.latency = { uniform = ["4ms", "6ms"] }
`
		probes = `traffic = [{ name = "t", from = "n0", to = "n3", arrivals = "periodic", interval = "%s", start = "%s" }]`
		outage = `fault = [{ name = "far", kind = "link_down", links = "n2-n3", at = "8s", until = "%s" }]`
		learns = `routing.strategy = "link_state"`
	)
	light, heavy := fmt.Sprintf(probes, "100ms", "5s"), fmt.Sprintf(probes, "2ms", "5s")
	brief, lasting := fmt.Sprintf(outage, "9s"), fmt.Sprintf(outage, "12s")
	for _, c := range []struct {
		name, expect string
		parts        []string
		passes       int
	}{
		{"lost", `at_end = "traffic.lost == 0"`, []string{light, brief}, 1},
		{"lost among many", `at_end = "traffic.lost == 0"`, []string{heavy, brief}, 1},
		{"lost in mid-run", `always = "traffic.lost == 0"`, []string{light, brief}, 1},
		{"slowest among many", `at_end = "traffic.latency_ns.max < '13ms'"`, []string{heavy}, 1},
		{"lost and late", `at_end = "traffic.in_time('15ms') == 1"`, []string{light, brief}, 1},
		{"trust", `at_end = "trust('n0', 'n3') == 'trusted'"`, []string{light}, 1},
		{"route", `always = "route('n0', 'n3').up"`, []string{light, brief}, 1},

		// The second pass describes the causes of the route's changes.
		{"learned route", `at_end = "route('n0', 'n3').up"`, []string{light, lasting, learns}, 2},
		// The second pass follows the message beyond the failure.
		{"in flight in mid-run", `always = "traffic.in_flight == 0"`, []string{light}, 2},
		// The first pass finds the message.
		{"drops", `at_end = "copies.dropped == 0"`, []string{light, brief}, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := mustLoad(t, append([]string{line, "expect = [{ " + c.expect + " }]"}, c.parts...)...)
			r := mustRun(t, s, scenarios.Options{})
			passes := 0
			countPasses := func(m assemble.Message) bool {
				if m.N == 0 {
					passes++
				}
				return false
			}
			report, err := explain.TraceFailure(s, r, scenarios.Options{Omit: countPasses}, nil)
			require.NoError(t, err)
			require.NotNil(t, report)
			require.NotNil(t, report.Cause)
			assert.Equal(t, c.passes, passes)
		})
	}
}
