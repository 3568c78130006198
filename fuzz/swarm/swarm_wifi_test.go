package swarm

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// A campaign of a few hundred seeds has too few scenarios with the preset to show this.
func TestGeneratedWiFiCanCarryData(t *testing.T) {
	first := theDesign().rarePresetSeeds[slices.Index(RarePresets, "wifi")]
	for period := range sim.Seed(testsize.Pick(10, 50)) {
		s := Draw(first + period*Period)
		require.Equal(t, "wifi", s.Radio.Preset)
		c := s.RadioConfig()
		require.Greater(t, c.Frame, c.Header, "seed %d", s.Seed)
		require.GreaterOrEqual(t, schema.Decibels(c.Power-c.Sensitivity), 100*schema.DB, "seed %d: the default path loss", s.Seed)
	}
}
