package integration

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// benchmarkChannel times whole runs, with the construction of the world, digest, metrics and invariants.
func benchmarkChannel(b *testing.B, text string) {
	s := loadChannel(b, text)
	var result *scenarios.Result
	for b.Loop() {
		var err error
		result, err = run.Run(s, scenarios.Options{})
		require.NoError(b, err)
	}
	radio := result.Metrics.Radio
	b.ReportMetric(float64(radio.Frames), "frames")
	b.ReportMetric(float64(radio.Heard), "receptions")
	b.ReportMetric(float64(b.Elapsed())/float64(b.N)/float64(radio.Heard), "ns/reception")
}

func BenchmarkCounty24(b *testing.B) { benchmarkChannel(b, floodScenario(b, "county24", 100, 1800)) }

func BenchmarkRoom8(b *testing.B) { benchmarkChannel(b, wpanScenario(b, "room8", "30")) }

// BenchmarkRadios keeps the density and the traffic per node of county24.
func BenchmarkRadios(b *testing.B) {
	for _, nodes := range []int{24, 1000} {
		b.Run(fmt.Sprint(nodes), func(b *testing.B) {
			benchmarkChannel(b, fmt.Sprintf(`duration = "30m"
topology = { kind = "field", nodes = %d, area = "%.0fm" }
traffic = [{ to = "*", interval = "109s", size = 40 }]
`, nodes, 7000*math.Sqrt(float64(nodes)/24))+loraChannel)
		})
	}
}
