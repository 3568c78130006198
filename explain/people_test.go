package explain_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// ignoresQuorums trusts a peer only for facts that its own node knows.
type ignoresQuorums struct{ trust.StateMachine }

func (m ignoresQuorums) Judge(e trust.Evidence) trust.Level {
	if e.By == "quorum" {
		return e.Level
	}
	return m.StateMachine.Judge(e)
}

func assertAnswers(t *testing.T, pattern string, x *explain.Explanation) {
	t.Helper()
	assert.Regexp(t, pattern, strings.Join(x.Hints.ForPeople(x.Answer), "\n"))
}

func TestExplainTrustSaysWhatIsMissing(t *testing.T) {
	const needsVotes = `version = 5
duration = "10s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.quorum = 2
knowledge.facts = [{ id = "f", domain = "common", known_by = "n1..n3" }, { id = "g", domain = "local", known_by = ["n0", "n1", "n3"] }]
traffic = [
  { kind = "facts", domain = "common", from = "n1..n3", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "facts", domain = "local", from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "4s", count = 1 },
]`
	const neverMeet = `version = 5
duration = "5s"
topology = { kind = "full", nodes = 3 }
link.loss = "100%"
handshake = { auto = "all", tries = 1 }`
	for _, c := range []struct {
		scenario *schema.Scenario
		model    trust.Model
		want     string
	}{
		{mustLoad(t, needsVotes), ignoresQuorums{}, `most recently "g" at 4.*confirmed by 2 voters \(n[13], n[13]\)`},
		{confiding(t, "facts", allKnow, n0Lies, "trust.met > 0"), deaf{}, `^.*\nn2 received a valid proof against n0`},
		{mustLoad(t, neverMeet), nil, "their handshake is pausing"},
	} {
		o := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return c.model, nil }}
		recorded, err := explain.OfScenario(c.scenario, o)
		require.NoError(t, err)
		x, err := explain.ExplainTrust(recorded, "n2", "n0", explain.AtTheEnd)
		require.NoError(t, err)
		assertAnswers(t, c.want, x)
	}
}

func TestCauseDoesNotCallAChangeTheLastOne(t *testing.T) {
	x, err := explain.ExplainFailure(past(t, confiding(t, "facts", allKnow, "", "trust.transitions == 0")))
	require.NoError(t, err)
	assertAnswers(t, `(?m)^n\d rated n\d as trusted at`, x)
}

func TestScriptsGetABareLevel(t *testing.T) {
	x, err := explain.ExplainTrust(past(t, confiding(t, "facts", allKnow, "", "trust.met > 0")), "n1", "n2", 0)
	require.NoError(t, err)
	assert.Equal(t, "unknown", x.Answer[0])
	assertAnswers(t, "^n1 rates n2 as unknown", x)
}
