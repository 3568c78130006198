package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/scenariotest"
)

func TestWarningAboutRarePeriodicAdverts(t *testing.T) {
	const periodic = `version = 5
duration = "1m"
topology = { kind = "full", nodes = 4 }
routing = { strategy = "link_state", periodic = true }`
	s, err := loadWith(periodic, "routing.advertise_interval=15s")
	require.NoError(t, err)
	assert.Empty(t, scenariotest.Warnings(s))
	s, err = loadWith(periodic, "routing.advertise_interval=16s")
	require.NoError(t, err)
	assert.Contains(t, scenariotest.Warnings(s), "(16s), which is over a quarter of the run")
}
