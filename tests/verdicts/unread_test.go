package verdicts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// When n1 crashes, it has read 2 of 10 messages. Another 3 are offered later.
func TestUnreadMessagesAreLostWithTheirReceiver(t *testing.T) {
	t.Parallel()
	const text = `duration = "1m"
topology = { kind = "line", nodes = 2 }
link.latency = "10ms"
session = { enabled = true, read_interval = "500ms", heartbeat = "250ms", heartbeat_timeout = "1s" }
traffic = [
  { from = "n0", arrivals = "periodic", interval = "100ms", count = 10 },
  { from = "n0", arrivals = "periodic", interval = "100ms", count = 3, start = "3s" },
]
fault = [%s]`
	const (
		crash   = `{ kind = "crash", nodes = "n1", at = "1s" }`
		restart = `{ kind = "crash", nodes = "n1", at = "1s", until = "5s" }`
		noAcks  = `, { kind = "link_down", links = ["n1->n0"], at = "550ms", until = "2s" }`
	)
	for _, c := range []struct {
		faults         string
		lost, inFlight int64
	}{{crash, 8, 3}, {restart, 8, 0}, {restart + noAcks, 8, 0}} {
		s, err := load.Bytes(fmt.Appendf(nil, text, c.faults), "x.toml")
		require.NoError(t, err)
		m := scenariotest.Run(t, s, scenarios.Options{}).Metrics
		assert.Equal(t, []int64{c.lost, c.lost, c.inFlight}, []int64{m.Traffic.LostBy.Of(trace.SessionEnd), m.Sessions.Lost, m.Traffic.InFlight}, "%+v", c)
	}
}
