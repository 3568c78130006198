package export

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

// The queue overflows before the first opening and during a partition, and the slow reader crashes later.
func TestTablesOfSessionsAgreeWithTheSummary(t *testing.T) {
	m, tables := exportRun(t, scenariotest.MustParse(t, `topology = { kind = "line", nodes = 2 }
link.latency = "100ms"
session = { enabled = true, max_queue = 2, overflow = "drop_newest", read_interval = "200ms", heartbeat = "250ms" }
traffic = [{ from = "n0", arrivals = "periodic", interval = "50ms" }]
fault = [{ kind = "isolate", nodes = "n1", at = "2s", until = "5s" }, { kind = "crash", nodes = "n1", at = "8s" }]`), "sessions", "deliveries")
	for column, want := range map[string]int64{"overflows": m.Sessions.Overflow, "delivered": m.Traffic.Delivered} {
		var sum int64
		for _, n := range tables["sessions"].numbers(t, column) {
			sum += n
		}
		assert.Equal(t, want, sum, column)
	}
	assert.Len(t, tables["sessions"].columns["node"], int(m.Sessions.Opened))
	assert.Positive(t, m.Sessions.Lost)
	assert.Equal(t, m.Sessions.Lost, tables["deliveries"].counts("reason")["session_end"])
}
