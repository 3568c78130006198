package meshtest_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trust"
)

// hasty blocks a peer at the first conflict, even if that is hearsay.
type hasty struct{ trust.StateMachine }

func (m hasty) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Conflict {
		return trust.Blocked
	}
	return m.StateMachine.Judge(e)
}

type inertNode struct{}

func (inertNode) Step(clock.Time, *mesh.Input, *mesh.Outbox) {}

func TestFuzzGeneratesAdversaries(t *testing.T) {
	testsize.FullOnly(t)
	const text = `version = 5
duration = "8s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.warnings = "first_hand" # otherwise slander lacks proof, and never reaches the model
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "4s", start = "100ms" }]
expect = [{ always = "trust.false_blocked == 0" }]
[fuzz]
behaviours = ["slander"]
`
	model := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return hasty{}, nil }}
	whole := scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { return inertNode{}, nil }}
	for _, c := range []struct {
		keys    string
		options scenarios.Options
		failed  bool
		log     string
	}{
		{"adversaries = 2", scenarios.Options{}, false, "had an active attack"},
		{"adversaries = 2\nkinds = ['pause']", scenarios.Options{}, false, "runs with generated faults"},
		{"adversaries = 2", model, true, "attack: n"},
		{"adversaries = 2", whole, true, "can't misbehave"},
		{"", model, true, "no effect without fuzz.adversaries"},
	} {
		r := fuzzText(t, text+c.keys, 4, c.options)
		assert.Equal(t, c.failed, r.failed, r.log.String())
		assert.Contains(t, r.log.String(), c.log)
	}
}

func TestFuzzListsAFewPairsAndCountsTheRest(t *testing.T) {
	r := fuzzText(t, `version = 5
duration = "8s"
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
trust.model = "beta"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "1s" }]
expect = [{ at_end = "trust.missed_liars == 0" }]
fuzz = { adversaries = 1, behaviours = ["lie"] }`, 2, scenarios.Options{})
	assert.Regexp(t, `counted by trust.missed_liars:\n(.* rates .*\n.*\n){3}.* 2 of 5 omitted`, r.log.String())
	assert.Regexp(t, `: meshsim explain testdata/recorded/\S+\.fail\.toml -v\n`, r.log.String())
}
