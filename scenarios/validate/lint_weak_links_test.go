package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

func TestRunWarnsIfANeededLinkLosesItsHellos(t *testing.T) {
	const text = `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
routing.strategy = "link_state"
links = [{ from = "n1", to = "n0", loss = "80%" }]
`
	for setting, want := range map[string]bool{
		`routing.strategy="distance_vector"`:     true,
		`links[0].loss="64%"`:                    true,
		`links[0].loss="62%"`:                    false,
		`topology={kind="ring",nodes=3}`:         false,
		`routing.dead_interval="60s"`:            false,
		`routing.strategy="flood"`:               false,
		`expect=[{at_end="drops.no_route < 9"}]`: false,
	} {
		s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(setting))
		require.NoError(t, err, setting)
		warnings := strings.Join(scenariotest.Run(t, s, scenarios.Options{}).Warnings, "\n")
		assert.Equal(t, want, strings.Contains(warnings, "weak links (1 in all); n1->n0 loses"), "%s: %s", setting, warnings)
	}
}
