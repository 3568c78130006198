package features_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

// Changes of rate, crashes and the ends of contacts act on what a link has not yet sent. Each
// file has an expectation of its own.
func TestLinksObeyPhysics(t *testing.T) {
	t.Parallel()
	const served = "[link]\nqueue_policy = 'drop_random'\n"
	for _, c := range []struct{ name, file, old, new, expect string }{
		{"a throttle ends with its fault", "throttle-outlasts-fault", "", "", "traffic.latency_ns.max == '1019ms'"},
		{"a throttle of a served queue", "throttle-outlasts-fault", "[link]\n", served, "traffic.latency_ns.max == '1019ms'"},
		{"a rate of 0", "throttle-outlasts-fault", "1kbit/s", "0bit/s", "traffic.latency_ns.max == '1020ms'"},
		{"a crash", "crashed-node-keeps-sending", "", "", "drops.node_down == 9"},
		{"a crash with a served queue", "crashed-node-keeps-sending", "[link]\n", served, "drops.node_down == 9"},
		{"a crash with an uplink", "crashed-node-keeps-sending", `bandwidth = "10kbit/s"`, "[node_defaults]\nuplink = '10kbit/s'", "drops.node_down == 9"},
		{"a crash after the event queue has shrunk", "crash-after-a-burst", "", "", "drops.node_down == 9"},
		{"light time", "light-time", "", "", "traffic.latency_ns.max == '720002ms'"},
		{"the end of a contact", "more-than-contacts-carry", "", "", "drops.link_down == 1"},
		{"a gap in a profile", "recording-with-a-gap", "", "", "traffic.latency_ns.max == '1020ms'"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			path := filepath.Join("testdata", "links", c.file+".toml")
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			text := strings.Replace(string(data), c.old, c.new, 1) + "[[expect]]\nat_end = \"" + c.expect + "\"\n"
			s, err := load.Bytes([]byte(text), path)
			require.NoError(t, err)
			result := scenariotest.Run(t, s, scenarios.Options{})
			for _, e := range result.Expectations {
				assert.Equal(t, scenarios.Passed, e.Verdict, "%s; %s", e.Value, e.Note)
			}
			assert.Equal(t, scenarios.Passed, result.Verdict)
		})
	}
}
