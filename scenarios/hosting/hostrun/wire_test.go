package hostrun

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/hosting/wire"
	"meshsim/sim"
	"meshsim/trace"
)

// Package wire repeats these constants, because it can't import the simulator.
func TestWireAgreesWithTheSimulator(t *testing.T) {
	require.EqualValues(t, sim.Everyone, wire.Everyone)
	require.Equal(t,
		[]string{trace.StallLevel, trace.UndoneLevel, trace.WeakDiskLevel, trace.FaultLevel},
		[]string{wire.StallLevel, wire.UndoneLevel, wire.WeakDiskLevel, wire.FaultLevel})
}
