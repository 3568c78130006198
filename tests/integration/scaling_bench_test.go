package integration

import (
	"fmt"
	"math"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/core/strategy"
	"meshsim/scenarios"
)

// media are the networks of BenchmarkScaling, for a number of nodes. Fields keep their density.
var media = []struct {
	name string
	text func(nodes int) string
}{
	{"wires", func(n int) string {
		return fmt.Sprintf(`topology = { kind = "small_world", nodes = %d, k = 4, rewire = "10%%" }`, n)
	}},
	{"field", func(n int) string {
		return fmt.Sprintf(`topology = { kind = "field", nodes = %d, area = "%.0fm", range = "50m" }
mobility = [{ kind = "random_waypoint" }]`, n, 100*math.Sqrt(float64(n)))
	}},
	{"radio", func(n int) string {
		return fmt.Sprintf(`topology = { kind = "field", nodes = %d, area = "%.0fm", range = "50m" }
radio.preset = "ieee802154"`, n, 35*math.Sqrt(float64(n)))
	}},
}

// job is the size of a scenario.
type job struct{ nodes, minutes, perHour int }

var usualJob = job{nodes: 20, minutes: 10, perHour: 12}

// costPerEvent returns the least time per event of a few runs, in ns, after loading.
func costPerEvent(b *testing.B, s strategy.Strategy, medium string, j job) float64 {
	text := fmt.Sprintf(`version = 2
duration = "%dm"
%s
routing = { strategy = %q, max_hops = 32, hello_interval = "10s", advertise_interval = "60s" }
traffic = [{ from = { random = 10 }, rate = "%d/h", size = 20 }]
`, j.minutes, medium, s.Name, j.perHour)
	scenario, err := scenarios.LoadBytes([]byte(text), "scaling.toml")
	require.NoError(b, err)
	least := math.Inf(1)
	for spent, runs := int64(0), 0; spent < 1e8 && runs < 20; runs++ {
		runtime.GC()
		r, err := scenario.Run(scenarios.Options{OutcomeOnly: true})
		require.NoError(b, err)
		least, spent = min(least, float64(r.WallNS)/float64(r.Events)), spent+r.WallNS
	}
	return least
}

// BenchmarkScaling reports how much more an event costs at ten times the nodes, the duration or the
// messages. .ci/scaling runs it every night.
func BenchmarkScaling(b *testing.B) {
	for _, s := range strategy.All() {
		for _, medium := range media {
			if s.NeedsRadio && medium.name != "radio" || s.Reads("routing.file") { // a file of routes fits only one size
				continue
			}
			b.Run(s.Name+"/"+medium.name, func(b *testing.B) {
				cost := func(j job) float64 { return costPerEvent(b, s, medium.text(j.nodes), j) }
				for b.Loop() {
					usual, u := cost(usualJob), usualJob
					b.ReportMetric(usual, "ns/event")
					b.ReportMetric(cost(job{10 * u.nodes, u.minutes, u.perHour})/usual, "x/nodes")
					b.ReportMetric(cost(job{u.nodes, 10 * u.minutes, u.perHour})/usual, "x/duration")
					b.ReportMetric(cost(job{u.nodes, u.minutes, 10 * u.perHour})/usual, "x/messages")
				}
			})
		}
	}
}
