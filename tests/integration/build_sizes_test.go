package integration

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// sendings is a sink that keeps what is sent: the sizes, and all else of it.
type sendings struct{ sizes, others []int64 }

func (s *sendings) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent {
		s.sizes = append(s.sizes, e.Size)
	}
	if e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeDropped || e.Kind == trace.EnvelopeDelivered {
		s.others = append(s.others, int64(e.Kind), int64(e.T), int64(e.Node), int64(e.Origin), int64(e.Destination), e.N)
	}
}

// Sizes are drawn for each message and move no other draw: the same messages go to
// the same places at the same times.
func TestSizesAreDrawnForEachMessage(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	run := func(size string) *sendings {
		s, err := load.Reader(scenariotest.Files("sizes.csv", "size,weight\n0,1\n1000,1\n"), strings.NewReader(`version = 5
duration = "10000s"
[topology]
kind = "full"
nodes = 5
[link]
loss = "10%"
[[traffic]]
from = "n0"
rate = "20/s"
count = 20000
size = `+size+"\n"), "x.toml")
		require.NoError(t, err)
		sent := &sendings{}
		_, err = run.Run(s, scenarios.Options{Sinks: []trace.Sink{sent}})
		require.NoError(t, err)
		require.Len(t, sent.sizes, 20_000)
		return sent
	}
	fixed := run("200")
	for _, c := range []struct {
		size                   string
		mean, variance, fourth float64 // fourth: the central moment over the variance squared
	}{
		{"200", 200, 0, 0},
		{"{ exponential = 500 }", 500, 500 * 500, 9},
		{"{ uniform = [64, 1500] }", 782, (1437*1437 - 1) / 12.0, 1.8},
		{"{ empirical = \"sizes.csv\" }", 500, 500 * 500, 1},
	} {
		sent := run(c.size)
		assert.Equal(t, fixed.others, sent.others, c.size)
		var sum, squares float64
		for _, v := range sent.sizes {
			sum += float64(v)
			squares += (float64(v) - c.mean) * (float64(v) - c.mean)
		}
		const n = 20_000
		assert.InDelta(t, c.mean, sum/n, 4*math.Sqrt(c.variance/n), c.size)
		assert.InDelta(t, c.variance, squares/n, 4*c.variance*math.Sqrt((c.fourth-1)/n)+1, c.size)
	}
}
