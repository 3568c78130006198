package features_test

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testmem"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// liveBytes returns the memory that a run on a ring holds at its end. n0 sends n1 one message
// each microsecond.
func liveBytes(t *testing.T, nodes, messages int, latency string) (live int) {
	s, err := load.Bytes(fmt.Appendf(nil, `version = 5
duration = "1s"
topology = { kind = "ring", nodes = %d }
link = { latency = %q }
traffic = [{ from = "n0", to = "n1", interval = "1us", arrivals = "periodic", count = %d }]
`, nodes, latency, messages), "ring.toml")
	require.NoError(t, err)
	r := scenariotest.Run(t, s, scenarios.Options{Progress: func(_, _ time.Duration) {
		live = testmem.Live()
	}})
	require.EqualValues(t, messages, r.Metrics.Traffic.Sent)
	return live
}

// The bounds of docs/dev/performance.md, "Memory".
func TestFootprint(t *testing.T) {
	testsize.FullOnly(t)
	const n = 5000
	base := liveBytes(t, n, 1, "1h")
	for _, c := range []struct {
		of          string
		bytes, most int
	}{
		{"node", (liveBytes(t, 2*n, 1, "1h") - base) / n, 4500},
		{"message under way", (liveBytes(t, n, 10*n, "1h") - base) / (10 * n), 800},
		{"remembered message", (liveBytes(t, n, 10*n, "1us") - base) / (10 * n), 300},
		{"message beyond seen_max", (liveBytes(t, 3, 300_000, "1us") - liveBytes(t, 3, 150_000, "1us")) / 150_000, 1},
		{"kept event", int(reflect.TypeFor[trace.Event]().Size()), 600},
	} {
		t.Logf("%d bytes a %s", c.bytes, c.of)
		assert.LessOrEqual(t, c.bytes, c.most, c.of)
	}
}
