package run_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

// Each packet takes a second, so the second of five is being sent at 1.5s.
func TestInspectLinkShowsTheBacklog(t *testing.T) {
	for _, policy := range []string{"", `queue_policy = "codel"`} {
		s, err := load.Bytes([]byte(`version = 5
duration = "2s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1ms", count = 5, size = 1000 }]
[link]
bandwidth = "8kbit/s"
`+policy), "backlog.toml")
		require.NoError(t, err)
		w, err := run.World(s, assemble.Options{})
		require.NoError(t, err)
		w.Run(clock.Time(1500 * time.Millisecond))

		assert.EqualValues(t, 8000, w.InspectLink(0, 1)["transmitter's rate"], policy)
		assert.EqualValues(t, 3, w.InspectLink(0, 1)["transmitter's backlog in packets"], policy)
		assert.EqualValues(t, 0, w.InspectLink(1, 0)["transmitter's backlog in packets"], policy)
	}
}
