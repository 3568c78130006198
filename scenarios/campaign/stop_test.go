package campaign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestAStoppedSeedReportsItsFinishedRuns(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "ring", nodes = 4 }
traffic = [{ from = "n0", to = "n2", rate = "10/s" }]
fuzz.judge = "all" # so that every run has generated faults
expect = [{ at_end = "traffic.out_of_hops == 0" }]`), "ring.toml")
	require.NoError(t, err)
	// search calls end after so many runs.
	search := func(runs int, end func(*Campaign)) *Report {
		c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 2, Faults: true, Workers: 1, Time: time.Hour}
		c.Watch = func(*schema.Scenario) func(bool) {
			return func(bool) {
				if runs--; runs == 0 {
					end(c)
				}
			}
		}
		r, err := c.Run()
		require.NoError(t, err)
		require.Zero(t, r.Failed)
		assert.Equal(t, r.Faults.Runs, r.Verdicts.Runs())
		return r
	}
	timeOut := func(c *Campaign) { c.Time = 1 }

	first := search(2, timeOut)
	assert.Equal(t, 1, first.Runs, "the first seed is finished")
	assert.Empty(t, first.Incomplete)

	later := search(first.Faults.Runs+2, timeOut)
	assert.Equal(t, 1, later.Runs)
	assert.Equal(t, []uint64{2}, later.Incomplete)
	assert.Equal(t, first.Faults.Runs+2, later.Faults.Runs)

	interrupted := search(2, func(c *Campaign) { c.Stop = func() bool { return true } })
	assert.Zero(t, interrupted.Runs)
	assert.Equal(t, []uint64{1}, interrupted.Incomplete)
	assert.Equal(t, 2, interrupted.Faults.Runs)
}

func TestASearchAlwaysMakesItsFirstRun(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }`), "line.toml")
	require.NoError(t, err)
	c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Workers: 1, Time: time.Nanosecond}
	r, err := c.Run()
	require.NoError(t, err)
	assert.Equal(t, 1, r.Runs)
}
