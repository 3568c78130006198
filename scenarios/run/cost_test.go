//go:build unix

package run_test

import (
	"fmt"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

const (
	fiftyNodes = `duration = "60s"
topology = { kind = "small_world", nodes = 50, k = 4, rewire = "20%" }
link = { latency = { lognormal = { median = "8ms", sigma = 0.4, max = "100ms" } }, loss = "0.5%", bandwidth = "20Mbit/s" }
`
	partitioned = fiftyNodes + `routing = { strategy = "link_state", max_hops = 32 }
traffic = [{ rate = "5/s", start = "3s" }]
fault = [{ kind = "partition", groups = [["n0..n19"], ["*"]], at = "20s", until = "30s" }]
`
	withSessions = fiftyNodes + `routing = { strategy = "distance_vector", max_hops = 32 }
handshake = { auto = "neighbours" }
session = { enabled = true }
traffic = [{ kind = "requests", to = ["n0", "n17", "n34"], rate = "2/s", reply_size = 600, start = "8s" }, { to = "n0", rate = "1/s", start = "8s" }]
fault = [{ kind = "flap", links = { random = 1 }, mean_up = "4s", mean_down = "1s", at = "15s", until = "35s" }]
`
)

// cpuPerEvent runs a scenario, and returns the CPU nanoseconds that each event took.
func cpuPerEvent(b *testing.B, s *schema.Scenario) float64 {
	used := func() int64 {
		var u syscall.Rusage
		require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return u.Utime.Nano() + u.Stime.Nano()
	}
	before := used()
	events := scenariotest.Run(b, s, scenarios.Options{}).Events
	return float64(used()-before) / float64(events)
}

// BenchmarkExpectations gives the figures in docs/dev/performance.md#expectations. It uses settles, which is
// evaluated until the end of the run whatever its value.
func BenchmarkExpectations(b *testing.B) {
	workload := scenariotest.Load(b, "workload")
	for _, c := range []struct {
		name, scenario string
		expressions    []string
	}{
		{"routes", partitioned, []string{"all(nodes, route(#, 'n0').up)", "all(nodes, node(#).up)"}},
		{"node_traffic", partitioned, []string{"all(nodes, node(#).traffic.delivery_ratio > '30%')"}},
		{"converged", partitioned, []string{"routing.converged"}},
		{"reachability", partitioned, []string{"routing.reachability == 1"}},
		{"nested_all", partitioned, []string{"all(nodes, let a = #; all(nodes, route(a, #).up))"}},
		{"trust_sessions", withSessions, []string{
			"all(honest, trust(#, 'n0') != 'blocked')", "count(nodes, session(#, 'n0').up) > 40", "trust.false_blocked == 0", "sessions.lost == 0",
		}},
		{"percentiles", withSessions, []string{"traffic.latency_ns.p95 < '2s'", "last('5s').traffic.latency_ns.p95 < '500ms'"}},
	} {
		b.Run(c.name, func(b *testing.B) {
			text := c.scenario
			for _, x := range c.expressions {
				text += fmt.Sprintf("[[expect]]\nsettles = %q\n", x)
			}
			var with, without, reference float64
			for b.Loop() {
				with += cpuPerEvent(b, loadText(b, text))
				without += cpuPerEvent(b, loadText(b, c.scenario))
				reference += cpuPerEvent(b, workload)
			}
			b.ReportMetric(with/reference, "×workload")
			b.ReportMetric(with/without, "×unchecked")
		})
	}
}
