package record

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// twoTimers sets a timer when it starts, and another when the first one fires. Neither leaves an event.
type twoTimers struct{}

func (twoTimers) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Start {
		out.Wake(time.Second, 1)
	} else if in.Tag == 1 {
		out.Wake(time.Second, 2)
	}
}

func TestLogHasSilentAndDelayedTimers(t *testing.T) {
	o := scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { return twoTimers{}, nil }}
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "pause", nodes = "n1", at = "500ms", until = "3s" }]`), "timers.toml", scenarios.WithNodes(o))
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	r := New(s, m)
	_, err = run.Run(s, r.Options(o))
	require.NoError(t, err)

	var times []time.Duration
	var previous world.StepID
	for _, step := range r.Inputs(1) {
		if step.Kind == mesh.Timer {
			require.Equal(t, previous, step.SetIn)
			require.Equal(t, step.First, step.End)
			times = append(times, time.Duration(step.T))
		}
		if step.Kind == mesh.Timer || step.Kind == mesh.Start {
			previous = step.ID
		}
	}
	require.Equal(t, []time.Duration{3 * time.Second, 4 * time.Second}, times)
}
