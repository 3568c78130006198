package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain/fixes"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestFixAnswersOnlyForTheFailuresThatItCauses(t *testing.T) {
	testsize.FullOnly(t)
	const tooFewHops = `version = 5
duration = "20s"
measure.drain = "2s"
topology = { kind = "ring", nodes = 5 }
routing.max_hops = 2
session = { enabled = true, heartbeat_timeout = "1s", reconnect_max = "5m", max_queue = 100 }
traffic = [{ name = "meter", from = "n2", to = "n0", interval = "500ms" }]
expect = [
  { name = "hops", at_end = "traffic.out_of_hops == 0" },
  { name = "arrive", at_end = "traffic.availability >= '90%'" },
]`
	const fix, mistake = "routing.max_hops=8", "session.reconnect_min=200s"
	for name, test := range map[string]struct {
		original, repair   []string
		passes, othersFail bool
	}{
		"second mistake": {original: []string{mistake}, repair: []string{fix}, passes: true, othersFail: true},
		"harmful fix":    {repair: []string{fix, mistake}},
		"useless fix":    {repair: []string{"session.max_queue=200"}},
	} {
		s, err := load.Bytes([]byte(tooFewHops), "net.toml", scenarios.WithSet(test.original...))
		require.NoError(t, err)
		c := &Campaign{Scenario: (*scenarios.Scenario)(s), Faults: true, Seed: 2, Runs: 1, Workers: 1}
		r, err := c.Run()
		require.NoError(t, err)
		require.Len(t, r.Signatures, 1, name)
		require.Equal(t, "hops", r.Signatures[0].id.Name, name)

		repaired, err := load.With(s, scenarios.WithSet(test.repair...))
		require.NoError(t, err)
		trial := fixes.Trial{Repair: fixes.Repair{{Apply: func(s *schema.Scenario) { *s = *repaired }}}}
		passes, _ := c.verifier(&r.Signatures[0], r.Signatures)(&trial)
		assert.Equal(t, test.passes, passes, name)
		assert.Equal(t, test.othersFail, trial.Failure != "", name)
	}
}
