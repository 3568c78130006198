//go:build meshsim_host

package host_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/host"
	"meshsim/scenarios"
)

func TestOnlyALinksDuplicatesReachTheSocket(t *testing.T) {
	const (
		firstLink = `links = [{ between = ["n0", "n1"], duplicate = "100%" }]`
		allLinks  = `link.duplicate = "100%"`
	)
	for _, c := range []struct {
		shape, strategy, more string
		want                  float64 // of five datagrams from n0 to n2
	}{
		{"line", "shortest_path", "", 5},
		{"line", "shortest_path", firstLink, 10},
		{"line", "link_state", allLinks, 10},
		{"line", "shortest_path", allLinks + "\n" + `link.latency = { uniform = ["1ms", "90ms"] }`, 10},
		{"ring", "flood", "", 5},
		{"ring", "flood", allLinks, 10},
		{"ring", "flood", `links = [{ between = ["n0", "n3"], duplicate = "100%", latency = "100ms" }]`, 5}, // the other way is faster
	} {
		text := fmt.Sprintf("version = 5\nduration = '12s'\ntopology = { kind = %q, nodes = 4 }\nnode_defaults.go = 'p'\nrouting.strategy = %q\n%s",
			c.shape, c.strategy, c.more)
		r := mustRun(t, loadText(t, text, host.Programs{"p": datagrams}))
		assert.Equal(t, c.want, r.Metrics.Programs["n2"]["received"], "%v", c)
		assert.Equal(t, scenarios.Passed, r.Verdict, "%v", c)
	}
}
