package cli

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sparse sends a message from n0 to n1 every two seconds until 15 s, and loses none.
const sparse = `version = 1
name = "sparse"
duration = "20s"
[topology]
kind = "line"
nodes = 3
[link]
latency = "100ms"
[[traffic]]
from = "n0"
to = "n1"
interval = "2s"
arrivals = "periodic"
stop = "15s"
`

// judged returns the result of one more expectation in a scenario.
func judged(t *testing.T, text, form, expr string, flags ...string) map[string]any {
	t.Helper()
	got := meshsimReading(fmt.Sprintf("%s[[expect]]\n%s = %q\n", text, form, expr), append([]string{"run", "-", "--json", "--no-file"}, flags...)...)
	all, _ := document(t, got.stdout)["expectations"].([]any)
	require.NotEmpty(t, all, got.stderr)
	return all[len(all)-1].(map[string]any)
}

func TestWindowOfUndecidedMessagesHasNoRatio(t *testing.T) {
	assert.Equal(t, "passed", judged(t, sparse, "always", "last('1s').traffic.delivery_ratio == 1")["verdict"])

	got := judged(t, sparse, "at_end", "last('1s').traffic.delivery_ratio == 1", "--set", "duration=14.05s")
	assert.Equal(t, []any{"vacuous", "every message may still arrive"}, []any{got["verdict"], got["note"]})
}
