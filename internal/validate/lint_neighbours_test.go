package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/scenariotest"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
)

const (
	stillField  = "duration = '30s'\ntopology = { kind = 'field', nodes = 8, area = '200m', range = '120m' }\n"
	movingField = stillField + "mobility = [{ kind = 'random_waypoint', speed = '3m/s', pause = '0s' }]\n"
)

func TestOlderVersionsWarnOfFutureNeighbours(t *testing.T) {
	t.Parallel()
	warnings := func(text string) string { return scenariotest.Warnings(parseWhole(t, text)) }
	for keys, want := range map[string]string{
		"routing.strategy = 'gossip'":                                         "the fanout",
		"routing.fanout = 2":                                                  "the fanout",
		"registry.start = 'neighbours'":                                       "registry.start",
		"handshake.auto = 'neighbours'":                                       "handshake.auto",
		"node_defaults.exec = ['sh']":                                         "any use of neighbours in your code",
		"fault = [{ kind = 'link_down', at = '1s', links = { random = 1 } }]": "faults on random links",
		"routing.strategy = 'direct'\nradio.preset = 'long_fast'":             "direct routing on radios",
	} {
		assert.Contains(t, warnings("version = 5\n"+movingField+keys), "distorts "+want+"; set version = 5")
		assert.NotContains(t, warnings("version = 5\n"+movingField+keys), "distorts")
		assert.NotContains(t, warnings("version = 5\n"+stillField+keys), "distorts")
	}
	assert.Empty(t, warnings("version = 5\n"+movingField+"routing.strategy = 'flood'"))

	const rejoins = stillField + "adversary = [{ nodes = ['n1'], behaviour = 'blackhole', rejoin_after = '4s' }]\n"
	assert.Contains(t, warnings("version = 5\n"+rejoins+"routing.fanout = 2"), "future ids")
	assert.NotContains(t, warnings("version = 5\n"+rejoins), "future ids")

	const silent = "routing = { strategy = 'link_state', silent_breaks = true }"
	assert.Contains(t, warnings("version = 5\n"+stillField+silent), "applies only to contact plans and moving nodes")
	assert.Empty(t, warnings("version = 5\n"+movingField+silent))

	custom := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return mesh.Flood{}, nil }}
	r := scenariotest.Run(t, parseWhole(t, "version = 5\n"+movingField), custom)
	require.Len(t, r.Warnings, 1)
	assert.Contains(t, r.Warnings[0], "in your code")
}

// parseWhole reads a scenario that has its own version and duration.
func parseWhole(t *testing.T, text string, files ...string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Load(scenariotest.Files(append(files, "x.toml", text)...), "x.toml")
	require.NoError(t, err)
	return s
}
