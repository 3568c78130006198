package property_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
	"meshsim/scenarios/gen"
)

// TestTrustConvergence would prove nothing if its scenarios were easy enough for the old defaults.
func TestTrustGuaranteeNeedsRepair(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for example := range 5 {
		s := rapid.Custom(func(t *rapid.T) *scenarios.Scenario { return trustScenario(t, gen.Connected(49)) }).Example(example)
		s.Trust.Repair = new(false)
		sinks, holds := trustProperty(s)
		r, err := s.Run(scenarios.Options{Sinks: sinks})
		require.NoError(t, err)
		if holds(r) != nil {
			return
		}
	}
	t.Fatal("five scenarios passed without trust.repair")
}
