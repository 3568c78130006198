package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/trust"
)

// The isolation of n3 keeps its deceptions pending until it is honest again.
func TestAStoppedAdversarySendsNoPendingDeception(t *testing.T) {
	t.Parallel()
	const text = `version = 5
duration = "40s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.warnings = "first_hand"
trust.warners = 1
knowledge.facts = [{ id = "a", known_by = "*" }, { id = "b", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 2 },
  { kind = "facts", from = "n3", to = "each", arrivals = "periodic", interval = "500ms", start = "10s", count = 3 }]
fault = [{ kind = "isolate", nodes = "n3", at = "9s", until = "13s" }]
`
	const (
		liar    = `adversary=[{nodes="n3",behaviour="lie",at="10s",until="12s"}]`
		claims  = `traffic[1].kind=claims`
		restart = `fault=[{kind="isolate",nodes="n3",at="9s",until="12s"},{kind="crash",nodes="n3",lose="nothing",at="11.5s",until="14s"}]`
	)
	for name, settings := range map[string][]string{
		"statements":             {liar},
		"claims":                 {liar, claims},
		"claims after a restart": {liar, claims, restart},
		"warnings":               {`adversary=[{nodes="n3",behaviour="slander",targets="n0",at="10s",until="12s"}]`},
	} {
		for _, pacing := range []string{"trust.pacing=true", "trust.pacing=false"} {
			r := runJudging(t, text, scenarios.Options{}, append(settings, pacing)...)
			assert.Empty(t, r.violated, "%s, %s", name, pacing)
			assert.Zero(t, r.Metrics.Claims.FalseReceived, "%s, %s", name, pacing)
			for _, e := range r.updates {
				assert.NotEqual(t, trust.Trusted, trust.Level(e.From), "%s, %s: trust in node %d falls", name, pacing, e.Peer)
			}
		}
	}
}

// The first period's warnings are retracted during the isolation. A later period must make up new ones.
func TestARecurringSlandererAccusesAgain(t *testing.T) {
	t.Parallel()
	r := runJudging(t, `version = 5
duration = "60s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.warnings = "first_hand"
trust.warners = 1
knowledge.facts = [{ id = "a", known_by = "*" }, { id = "b", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 2 }]
adversary = [{ nodes = "n3", behaviour = "slander", targets = "n0", at = "10s", until = "12s", every = "10s" }]
fault = [{ kind = "isolate", nodes = "n3", at = "9s", until = "18s" }]
`, scenarios.Options{})
	assert.EqualValues(t, 2, r.Metrics.Trust.Levels.Probing, "n1 and n2 believe the warnings")
}
