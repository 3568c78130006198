package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/trace"
)

func TestLatencyRowHasEachPercentile(t *testing.T) {
	var out strings.Builder
	a := &app{out: &stream{w: &out}}
	a.printer().latency(&trace.ClassSummary{
		Expected: 100, LatencyNS: trace.LatencySummary{Count: 100, Mean: 1e9, P50: 2e9, P95: 3e9, P99: 4e9, Max: 5e9},
	})
	assert.Contains(t, out.String(), "1s mean, 2s p50, 3s p95, 4s p99, 5s max")
}

func TestMessagesInFlightAreOverdueOrRecent(t *testing.T) {
	text := inFlightText(&trace.ClassSummary{Expected: 100, InFlight: 7, Undecided: 2}, false)
	assert.Contains(t, text, "5 overdue and counted as not delivered, 2 too recent to count")
}
