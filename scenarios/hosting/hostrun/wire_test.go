package hostrun

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/results/logline"
	"meshsim/scenarios/hosting/wire"
	"meshsim/sim"
)

// Package wire repeats these constants, because it can't import the simulator.
func TestWireAgreesWithTheSimulator(t *testing.T) {
	require.EqualValues(t, sim.Everyone, wire.Everyone)
	require.Equal(t,
		[]string{logline.StallLevel, logline.UndoneLevel, logline.WeakDiskLevel, logline.FaultLevel},
		[]string{wire.StallLevel, wire.UndoneLevel, wire.WeakDiskLevel, wire.FaultLevel})
}
