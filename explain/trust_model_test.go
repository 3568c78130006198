package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// In steadyLiar, n1 tells a truth at 1 s, and a lie every second from 3 s on.
const steadyLiar = `version = 5
duration = "60s"
topology = { kind = "full", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "a", known_by = "*" }]
traffic = [{ kind = "facts", from = "n1", to = "each", arrivals = "periodic", interval = "1s", start = "1s" }]
adversary = [{ nodes = "n1", behaviour = "lie", at = "2500ms" }]`

// amnesiac answers every lie with the same level, and forgets the lies at a handshake.
type amnesiac struct {
	trust.StateMachine
	lies     int
	answer   trust.Level
	describe func(*amnesiac) string
}

func (m *amnesiac) Judge(e trust.Evidence) trust.Level {
	switch e.Kind {
	case trust.Handshake:
		m.lies = 0
	case trust.Conflict:
		if m.lies++; m.lies < 100 {
			return m.answer
		}
	}
	return m.StateMachine.Judge(e)
}

func (m *amnesiac) Describe(sim.NodeID) string {
	if m.describe != nil {
		return m.describe(m)
	}
	return fmt.Sprint("lies: ", m.lies)
}

func (m amnesiac) options() scenarios.Options {
	return scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		if env.Trial {
			return trust.StateMachine{}, nil
		}
		return new(m), nil
	}}
}

// unchangedEvidence explains n0's trust in n1, and also returns the lines of the second account.
func unchangedEvidence(t *testing.T, s *schema.Scenario, o scenarios.Options, at time.Duration) (x *explain.Explanation, lines []string) {
	t.Helper()
	p, err := explain.OfScenario(s, o)
	require.NoError(t, err)
	x, err = explain.ExplainTrust(p, "n0", "n1", at)
	require.NoError(t, err)
	if len(x.Accounts) > 1 {
		assert.Equal(t, "evidence that left n0's trust in n1 unchanged", x.Accounts[1].Title)
		for _, step := range x.Accounts[1].Steps {
			lines = append(lines, step.Text)
		}
	}
	return x, lines
}

func TestExplainTrustShowsTheHandshakeThatErasedAScore(t *testing.T) {
	s := mustLoad(t, steadyLiar, `fault = [{ kind = "crash", nodes = "n1", at = "4500ms", until = "4600ms", lose = "state" }]`)
	o := amnesiac{answer: trust.Probing}.options()
	perRun := scenarios.Options{PerRun: func([]string) scenarios.Code { return o.Code() }}
	for name, c := range map[string]struct {
		s *schema.Scenario
		o scenarios.Options
	}{"options": {s, o}, "scenario": {assemble.WithNodes(s, o), scenarios.Options{}}, "PerRun": {s, perRun}} {
		x, lines := unchangedEvidence(t, c.s, c.o, 8*time.Second)
		assert.Regexp(t, `^at 4\.\d+s, stays probing \(conflict on "a", repeated\): a statement by n1 contradicts .* \(lies: 2\)
at [\d.]+s, stays probing \(handshake\): n1 answered a challenge from n0 \(lies: 0\)
.*conflict.*\(lies: 1\)`, strings.Join(lines, "\n"), name)
		assert.Less(t, len(lines), 8, "%s: only until the given time", name)
		assert.Empty(t, x.Notes, name)
	}
}

func TestUnchangedEvidenceStartsWithTheCurrentModel(t *testing.T) {
	s := mustLoad(t, steadyLiar, `fault = [{ kind = "crash", nodes = "n0", at = "10500ms", until = "10600ms", lose = "state" }]`)
	o := amnesiac{answer: trust.Probing}.options()
	for at, first := range map[time.Duration]string{10 * time.Second: `^at 4\.`, 20 * time.Second: `^at 1\d\.`} {
		_, lines := unchangedEvidence(t, s, o, at)
		require.NotEmpty(t, lines)
		assert.Regexp(t, first, lines[0])
	}
}

func TestUnchangedEvidenceIncludesAnOverruledAnswer(t *testing.T) {
	_, lines := unchangedEvidence(t, mustLoad(t, steadyLiar), amnesiac{answer: trust.Blocked}.options(), explain.AtTheEnd)
	require.Len(t, lines, 1, "the second lie blocks")
	assert.Regexp(t, `stays trusted .*\(lies: 1\); the model answered blocked, but`, lines[0])
}

func TestUnchangedEvidenceIsBoundedAndEscaped(t *testing.T) {
	m := amnesiac{answer: trust.Probing, describe: func(m *amnesiac) string {
		return fmt.Sprint(m.lies, "\x1b[2J\n\xff", strings.Repeat("é", 1000))
	}}
	x, lines := unchangedEvidence(t, mustLoad(t, steadyLiar), m.options(), explain.AtTheEnd)
	require.Len(t, lines, 40)
	assert.Equal(t, 16, x.Accounts[1].Left)
	assert.Regexp(t, `\(2\\x1b\[2J\\n`+"\uFFFD"+`é{193}…\)$`, lines[0])
	assert.Contains(t, lines[39], `(57\x1b`)
}

func TestUnchangedEvidenceIsOmittedIfWatchingChangesTheRun(t *testing.T) {
	for name, describe := range map[string]func(*amnesiac) string{
		"changes the model": func(m *amnesiac) string { m.lies += 10; return "" },
		"panics":            func(m *amnesiac) string { return fmt.Sprint(1 / (m.lies - 5)) },
	} {
		m := amnesiac{answer: trust.Probing, describe: describe}
		x, lines := unchangedEvidence(t, mustLoad(t, steadyLiar, `trust.warnings = "none"`), m.options(), explain.AtTheEnd)
		assert.Empty(t, lines, name)
		assert.Contains(t, strings.Join(x.Notes, "\n"), "Describe must neither panic nor change the model", name)
	}
}

func TestBuiltInModelsListNoUnchangedEvidence(t *testing.T) {
	noModel := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return nil, nil }}
	for _, o := range []scenarios.Options{{}, noModel} {
		x, _ := unchangedEvidence(t, mustLoad(t, steadyLiar, `trust.model = "beta"`), o, explain.AtTheEnd)
		assert.Len(t, x.Accounts, 1)
		assert.Empty(t, x.Notes)
	}
}
