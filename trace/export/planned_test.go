package export

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// threePackets sends three packets at once over a link that takes a second for each.
func threePackets(t *testing.T, more string) *schema.Scenario {
	s, err := load.Bytes([]byte(`version = 5
duration = "20s"
topology = { kind = "line", nodes = 2 }
link.bandwidth = "8kbit/s"
link.latency = "10ms"
action = [`+strings.Repeat(`{ at = "1s", node = "n0", kind = "submit", peer = "n1", size = 1000 },`, 3)+"]\n"+more), "x.toml")
	require.NoError(t, err)
	return s
}

// slowedAndCut halves the rate during the first packet, and cuts the link during the second.
const slowedAndCut = `fault = [
  { kind = "link_set", links = ["n0-n1"], at = "1.5s", set.bandwidth = "4kbit/s" },
  { kind = "link_down", links = ["n0-n1"], at = "3.5s" },
]`

func TestTablesFollowFaults(t *testing.T) {
	_, tables := exportRun(t, threePackets(t, slowedAndCut), "links", "nodes", "seconds")
	for name, table := range tables {
		assert.EqualValues(t, 2, slices.Max(table.numbers(t, "transmissions")), name)
		assert.EqualValues(t, 2000, slices.Max(table.numbers(t, "bytes")), name)
		assert.Empty(t, table.notes)
	}
	assert.Equal(t, []int64{1.5e9}, tables["links"].numbers(t, "wait_max_ns"))
	assert.Equal(t, []int64{2.01e9}, tables["links"].numbers(t, "transit_max_ns"))
}

func TestWaitsIncludeHoldsAndAllQueues(t *testing.T) {
	for text, want := range map[string]int64{
		`link.queue_policy = "drop_random"`:                                       2e9,
		`fault = [{ kind = "hold", links = ["n0-n1"], at = "0s", until = "5s" }]`: 6e9,
	} {
		_, tables := exportRun(t, threePackets(t, text), "links")
		assert.Equal(t, []int64{want}, tables["links"].numbers(t, "wait_max_ns"), text)
		assert.Equal(t, []int64{want - 1e9}, tables["links"].numbers(t, "wait_mean_ns"), text)
	}
}

func TestTimelineFollowsFaults(t *testing.T) {
	s := threePackets(t, slowedAndCut)
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	var out bytes.Buffer
	w, err := NewWriter(&out, &perfettoFormat, &Run{Header: header})
	require.NoError(t, err)
	_, err = run.Run(s, scenarios.Options{Sinks: []trace.Sink{w}})
	require.NoError(t, err)
	require.NoError(t, w.Close())
	assert.ElementsMatch(t, []string{
		"1000 n0/on links begin MESSAGE to n1", "2510 n0/on links end", "2500 n0/on links begin MESSAGE to n1", "3500 n0/on links end",
		"1000 n0/copies in queues count 1", "1000 n0/copies in queues count 2",
		"2500 n0/copies in queues count 1", "3500 n0/copies in queues count 0",
	}, slices.DeleteFunc(timelineOf(t, out.String()), func(line string) bool { return !strings.Contains(line, "n0/") }))
}
