package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

func TestACutThatETXSeesIsRefused(t *testing.T) {
	const text = `version = 5
duration = "10s"
topology = { kind = "ring", nodes = 3 }
routing = { strategy = "distance_vector", metric = "etx" }
fault = [{ kind = "link_set", links = ["n0-n1"], set = { loss = "100%" }, at = "5s" }]
`
	for setting, want := range map[string]bool{
		`routing.strategy="distance_vector"`:                         true,
		`routing.strategy="link_state"`:                              true,
		`fault[0].set={corrupt="100%"}`:                              true,
		`fault[0].set={loss="95%"}`:                                  true,
		`fault[0].set={loss="80%",corrupt="80%"}`:                    true,
		`fault[0].set={burst_loss={p="100%",r="0.1%"}}`:              true,
		`fault[0].set={loss="50%"}`:                                  false,
		`fault[0].set={latency="1s"}`:                                false,
		`fault[0].at="0s"`:                                           false,
		`routing.metric="latency"`:                                   false,
		`routing.strategy="shortest_path"`:                           false,
		`fault[0]={kind="partition",groups=[["n0"],["n1"]],at="5s"}`: false,
	} {
		s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(setting))
		require.NoError(t, err, setting)
		_, err = run.Validate(s)
		if want {
			assert.ErrorContains(t, err, "ETX sees that at once", setting)
		} else {
			assert.NoError(t, err, setting)
		}
	}
}
