package rerun_test

import (
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/tests/testsize"
)

func TestFork(t *testing.T) {
	t.Parallel()
	s := mustLoad(t, cut)
	for _, c := range []struct {
		name     string
		at       time.Duration
		set      string
		could    time.Duration
		same     time.Duration // the runs differ from then on, at the earliest
		lessLost bool
	}{
		{"links lose more", 2500 * time.Millisecond, "link.loss=50%", 2500 * time.Millisecond, 2500 * time.Millisecond, false},
		{"a fault ends early", 1100 * time.Millisecond, "fault[0].until=1.2s", 1200 * time.Millisecond, 1200 * time.Millisecond, true},
		{"a fault comes late", 500 * time.Millisecond, "fault[0].at=1.5s", time.Second, time.Second, true},
		{"nothing changes", time.Second, "link.loss=2%", time.Second, 4 * time.Second, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			f, err := rerun.Fork((*scenarios.Scenario)(s), c.at, []string{c.set}, scenarios.Options{})
			require.NoError(t, err)
			assert.Equal(t, clock.Time(c.could), f.CouldDiffer)
			assert.GreaterOrEqual(t, f.SameUntil, clock.Time(c.same))
			assert.Equal(t, c.name == "nothing changes", f.FirstDifference == nil)
			assert.Equal(t, mustRun(t, s, scenarios.Options{}).Metrics, f.A.Metrics, "A is the run as it was")
			if f.FirstDifference != nil {
				assert.Equal(t, c.lessLost, f.B.Metrics.Traffic.Delivered > f.A.Metrics.Traffic.Delivered)
			}
		})
	}
	for set, want := range map[string]string{
		"routing.max_hops=1": "changes the past: the runs already differ at",
		"fault[0].at=0s":     "changes the past",
		"link.los=1%":        "is not a key",
	} {
		_, err := rerun.Fork((*scenarios.Scenario)(s), 3*time.Second, []string{set}, scenarios.Options{})
		assert.ErrorContains(t, err, want)
	}
	_, err := rerun.Fork((*scenarios.Scenario)(s), 4*time.Second, []string{"link.loss=1%"}, scenarios.Options{})
	assert.ErrorContains(t, err, "is outside the run")
}

func TestForkLengthensARunWithMovingNodes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const field = `
duration = "10s"
topology = { kind = "field", nodes = 8, area = "200m", range = "80m" }
mobility = [{ kind = "random_waypoint", speed = "3m/s", pause = "0s" }]
routing.strategy = "gossip"
traffic = [{ rate = "1/s" }]
`
	const program = `node_defaults = { mode = "app", exec = ["sh", "-c", '''
while read -r q; do case $q in *'"type":"stop"'*) exit ;; *) echo '{}' ;; esac; done'''] }`
	fork := func(text string) error {
		_, err := rerun.Fork((*scenarios.Scenario)(mustLoad(t, text)), 9*time.Second, []string{"duration=1m", "link.loss=50%"}, scenarios.Options{})
		return err
	}
	require.NoError(t, fork(field))
	if _, err := exec.LookPath("sh"); err == nil {
		require.NoError(t, fork(field+program))
	}
}
