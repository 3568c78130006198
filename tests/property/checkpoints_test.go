package property_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// A run has at most 1000 checkpoints at regular times, always whole seconds apart.
func TestCheckpointsOfLongRuns(t *testing.T) {
	const day = 24 * time.Hour
	for _, c := range []struct {
		duration time.Duration
		number   int
		every    time.Duration
	}{
		{900 * time.Millisecond, 0, 0},
		{time.Second, 1, time.Second},
		{1000 * time.Second, 1000, time.Second},
		{1001*time.Second - 1, 1000, time.Second},
		{1001 * time.Second, 500, 2 * time.Second},
		{2000 * time.Second, 1000, 2 * time.Second},
		{day, 675, 128 * time.Second},
		{7 * day, 590, 1024 * time.Second},
	} {
		s := pair(20)
		s.Duration = c.duration
		r, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		require.Len(t, r.Checkpoints, c.number, c.duration)
		for i, p := range r.Checkpoints {
			require.EqualValues(t, time.Duration(i+1)*c.every, p.T, c.duration)
		}
		if c.number > 0 {
			assert.Equal(t, r.Events, r.Checkpoints[c.number-1].Events)
		}
	}
}
