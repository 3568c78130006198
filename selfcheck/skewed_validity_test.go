package selfcheck

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
)

// Rule H15: a node refuses a message if and only if its timestamp is outside the window by the node's own clock.
func TestTimestampWindowOnSkewedNodes(t *testing.T) {
	t.Parallel()
	for window, wrong := range map[string]string{"1s": "3s", "3s": "1s"} {
		p := &tape{t: t, scenario: must(load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
node_defaults.clock_drift_ppm = 5
handshake.auto = "all"
trust.timestamp_window = "`+window+`"
fault = [{ kind = "clock_skew", nodes = "n1", offset = "2s", at = "0s" }]`), "skewed.toml"))}
		p.run()
		require.Empty(t, p.objection("validity"))
		ranWith("trust.timestamp_window=" + wrong)(p)
		require.Contains(t, p.objection("validity"), "rule: [H15]")
	}
}
