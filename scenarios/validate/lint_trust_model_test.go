package validate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

const lineWithFact = `version = 5
duration = "5s"
topology = { kind = "line", nodes = 4 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", interval = "1s" }]
`

func TestSettingsThatDefeatATrustRule(t *testing.T) {
	const none = `^\[\]$`
	for keys, want := range map[string]string{
		`model = "beta", tolerance = 19`:             none,
		`model = "beta", tolerance = 20`:             `tolerance \(20\) × forgetting \(5%\)`,
		`model = "beta", forgetting = "25%"`:         "never blocks",
		`warnings = "relay"`:                         none,
		`votes = "disjoint", warnings = "relay"`:     "lets Sybils get around",
		`votes = "disjoint"`:                         "for 2 nodes .* such as n0",
		`votes = "disjoint", anchors = ["n2"]`:       "for 1 node .* such as n3",
		`votes = "disjoint", anchors = ["n1", "n2"]`: none,
	} {
		s, err := load.Bytes([]byte(lineWithFact+"trust = {"+keys+"}"), "x.toml")
		require.NoError(t, err)
		assert.Regexp(t, want, fmt.Sprint(run.InputWarnings(s)), keys)
	}
}

func TestClosureDoesNotBoundAModelInGo(t *testing.T) {
	s, err := load.Bytes([]byte(lineWithFact), "x.toml", scenarios.WithSet("knowledge.facts[0].known_by=n0"))
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(run.InputWarnings(s)), "can never convince")
	r, err := run.Run(s, scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }})
	require.NoError(t, err)
	assert.Empty(t, r.Warnings)
}

func TestBetaNeedsMoreFactsThanItTolerates(t *testing.T) {
	const text = lineWithFact + "trust.model = 'beta'\nadversary = [{ nodes = 'n0', behaviour = 'lie' }]\n"
	s, err := load.Bytes([]byte(text), "x.toml")
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(run.InputWarnings(s)), "more than trust.tolerance (4) facts, and the scenario has 1")
	s, err = load.With(s, scenarios.WithSet("trust.strikes=2"))
	require.NoError(t, err)
	assert.NotContains(t, fmt.Sprint(run.InputWarnings(s)), "tolerance")
}

func TestBetaIsTriedOnTheFacts(t *testing.T) {
	warnings := func(facts int, setting string) string {
		list := ""
		for i := range facts {
			list += fmt.Sprintf("{ id = 'f%d', known_by = '*' },", i)
		}
		s, err := load.Bytes([]byte(lineWithFact+"adversary = [{ nodes = 'n0', behaviour = 'lie' }]"), "x.toml",
			scenarios.WithSet("trust.model=beta", "knowledge.facts=["+list+"]", setting))
		require.NoError(t, err)
		return fmt.Sprint(run.InputWarnings(s))
	}
	assert.Contains(t, warnings(13, "trust.tolerance=10"), "can't block")
	assert.NotContains(t, warnings(14, "trust.tolerance=10"), "can't block")
	assert.Contains(t, warnings(1, "trust.threshold=70%"), "out of reach")
	assert.NotContains(t, warnings(2, "trust.threshold=70%"), "out of reach")
}
