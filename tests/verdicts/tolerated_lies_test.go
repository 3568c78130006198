package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/tests/scenariotest"
	"meshsim/trust"
)

type neverBlocks struct{ trust.StateMachine }

func (neverBlocks) Judge(trust.Evidence) trust.Level { return trust.Trusted }

func TestToleratedLies(t *testing.T) {
	// n1 states the fact at 1s, 3s, … 19s.
	const (
		base = `version = 5
duration = "20s"
topology = { kind = "full", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "1s" }]
expect = [{ always = "trust.tolerated_lies <= 2" }]
`
		liar  = `adversary = [{ nodes = "n1", behaviour = "lie", at = "2s" }]` + "\n"
		crash = liar + `fault = [{ kind = "crash", nodes = "n0", at = "14s", until = "14.1s", lose = `
	)
	lenient := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return neverBlocks{}, nil }}
	for _, c := range []struct {
		text              string
		judged, tolerated int64
		verdict           string
	}{
		{liar, 9, 9, scenarios.Failed},
		{liar + "trust.strikes = 1", 1, 0, scenarios.Passed},
		{liar + "trust.strikes = 3", 3, 2, scenarios.Passed},
		{liar + "trust.strikes = 4", 4, 3, scenarios.Failed},
		{crash + `"nothing" }]`, 9, 9, scenarios.Failed},
		{crash + `"state" }]`, 10, 6, scenarios.Failed}, // n1 restates its last lie after the restart
		{crash + `"state" }]` + "\ntrust.strikes = 3", 6, 2, scenarios.Passed},
		{liar + `action = [{ kind = "override", node = "n0", peer = "n1", at = "14s" }]`, 9, 6, scenarios.Failed},
		{`adversary = [{ nodes = "n1", behaviour = "lie", rejoin_after = "12s", rejoins = 1 }]`, 10, 6, scenarios.Failed},
		{`adversary = [{ nodes = "n1", behaviour = "lie", at = "1.5s", until = "2.5s" }]`, 0, 0, scenarios.Vacuous},
		{`adversary = [{ nodes = "n1", behaviour = "lie", at = "2s", until = "6s" }]`, 2, 2, scenarios.Vacuous},
	} {
		s, err := load.Bytes([]byte(base+c.text), "s.toml")
		require.NoError(t, err)
		got := scenariotest.Run(t, s, lenient)
		assert.Equal(t, c.judged, got.Metrics.Trust.JudgedLies, c.text)
		assert.Equal(t, c.tolerated, got.Metrics.Trust.ToleratedLies, c.text)
		assert.Equal(t, c.verdict, got.Expectations[0].Verdict, c.text)
		assert.Equal(t, c.verdict == scenarios.Vacuous, got.Expectations[0].Unexercised, c.text)
	}
}
