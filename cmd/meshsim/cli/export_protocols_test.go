package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// congestedLiar has full queues, retransmissions, protocol messages, a liar and a crash.
const congestedLiar = `version = 5
name = "congested"
duration = "6s"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms", loss = "3%" }
session = { enabled = true, window = 4, max_queue = 6, read_interval = "30ms" }
handshake.auto = "all"
knowledge.facts = [{ id = "sky", known_by = "*" }]
traffic = [
  { name = "bulk", from = "n0", to = "n1", rate = "60/s", size = 300 },
  { kind = "facts", to = "each", interval = "300ms", start = "500ms" },
]
adversary = [{ nodes = ["n3"], behaviour = "lie", at = "1s" }]
fault = [{ kind = "crash", nodes = ["n0"], at = "3s", until = "3500ms", lose = "state" }]
`

// tableOfBoth exports a table from a scenario and from its trace, which must agree.
func tableOfBoth(t *testing.T, text, name string) (*schema.Scenario, []map[string]string) {
	t.Helper()
	s, err := load.Bytes([]byte(text), "s.toml")
	require.NoError(t, err)
	scenario(t, "s.toml", text)
	meshsim("run", "s.toml", "--trace", "s.mtrace")
	got := meshsim("export", "s.toml", "--table", name, "--to", "csv").stdout
	require.Equal(t, got, meshsim("export", "s.mtrace", "--table", name, "--to", "csv").stdout)
	return s, table(t, got)
}

func rowsWith(rows []map[string]string, column, value string) []map[string]string {
	return slices.DeleteFunc(slices.Clone(rows), func(row map[string]string) bool { return row[column] != value })
}

func TestTrustTableAgreesWithMetrics(t *testing.T) {
	testsize.FullOnly(t)
	for _, warmup := range []string{"0s", "2500ms"} {
		s, rows := tableOfBoth(t, congestedLiar+fmt.Sprintf("measure.warmup = %q", warmup), "trust")
		r, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		want, blocks := r.Metrics.Trust, rowsWith(rows, "first_block", "true")
		assert.Equal(t, warmup == "0s", len(blocks) == 3)
		assert.Len(t, blocks, int(want.DistrustNS.Count))
		assert.EqualValues(t, want.DistrustNS.Sum, sum(t, blocks, "since_first_lie_ns"))
		assert.Len(t, rows, int(want.Transitions)+len(rowsWith(rows, "reason", "restart")))
		assert.Equal(t, rowsWith(rows, "peer", "n3"), rowsWith(rows, "peer_is_adversary", "true"))
		assert.Equal(t, rowsWith(rows, "node", "n3"), rowsWith(rows, "node_is_adversary", "true"))

		level := "unknown"
		for _, row := range rowsWith(rowsWith(rows, "node", "n0"), "peer", "n3") {
			assert.Equal(t, level, row["from_level"], "no change is missing across the restart")
			level = row["to_level"]
		}
	}
}

func TestQueueTableAgreesWithSessionState(t *testing.T) {
	testsize.FullOnly(t)
	for _, keys := range []string{`overflow = "block"`, `overflow = "drop_oldest", mtu = 600`, `overflow = "error", mtu = 789`} {
		s, rows := tableOfBoth(t, strings.Replace(congestedLiar, "enabled = true", "enabled = true, "+keys, 1), "queues")
		require.NotEmpty(t, rowsWith(rows, "reason", "node_down"))
		for _, row := range rowsWith(rows, "reason", "timeout") {
			assert.Equal(t, "100000000", row["wait_ns"])
		}
		depths := map[string]float64{}
		for at := time.Duration(0); at < s.Duration; at += 270 * time.Millisecond {
			for ; len(rows) > 0 && sum(t, rows[:1], "t_ns") <= float64(at); rows = rows[1:] {
				depths[rows[0]["node"]+rows[0]["peer"]] = sum(t, rows[:1], "depth")
			}
			state, err := run.Inspect(s, at, []string{"n0", "n1", "n2", "n3"}, scenarios.Options{})
			require.NoError(t, err)
			for _, n := range state.Nodes {
				for _, session := range n.Sessions {
					assert.EqualValues(t, session.Queue+session.Waiting, depths[n.ID+session.Peer], "%s: %s at %v", keys, n.ID, at)
				}
			}
		}
	}
}

func TestBackpressureIsExplainedAndPlotted(t *testing.T) {
	testsize.FullOnly(t)
	_, rows := tableOfBoth(t, congestedLiar, "queues")
	got := meshsim("explain", "s.toml", "--envelope", rowsWith(rows, "reason", "timeout")[0]["id"])
	assert.Contains(t, got.stdout, "the send queue stayed full for 100ms (session.block_timeout)")

	deepest := 0.0
	for i := range rows {
		deepest = max(deepest, sum(t, rows[i:i+1], "depth"))
	}
	meshsim("report", "s.toml", "--out", "s.html")
	page, err := os.ReadFile("s.html")
	require.NoError(t, err)
	assert.True(t, strings.Contains(string(page), fmt.Sprintf("at most %v waiting, from n0 to n1", deepest)))
}
