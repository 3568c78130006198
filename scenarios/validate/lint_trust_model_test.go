package validate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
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
		s, err := scenarios.LoadBytes([]byte(lineWithFact+"trust = {"+keys+"}"), "x.toml")
		require.NoError(t, err)
		assert.Regexp(t, want, fmt.Sprint(s.Warnings()), keys)
	}
}

func TestClosureDoesNotBoundAModelInGo(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(lineWithFact), "x.toml", scenarios.WithSet("knowledge.facts[0].known_by=n0"))
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(s.Warnings()), "can never convince")
	r, err := s.Run(scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }})
	require.NoError(t, err)
	assert.Empty(t, r.Warnings)
}

func TestBetaNeedsMoreFactsThanItTolerates(t *testing.T) {
	const text = lineWithFact + "trust.model = 'beta'\nadversary = [{ nodes = 'n0', behaviour = 'lie' }]\n"
	s, err := scenarios.LoadBytes([]byte(text), "x.toml")
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(s.Warnings()), "more than trust.tolerance (4) facts, and the scenario has 1")
	s, err = s.With(scenarios.WithSet("trust.strikes=2"))
	require.NoError(t, err)
	assert.NotContains(t, fmt.Sprint(s.Warnings()), "tolerance")
}

func TestBetaIsTriedOnTheFacts(t *testing.T) {
	warnings := func(facts int, setting string) string {
		list := ""
		for i := range facts {
			list += fmt.Sprintf("{ id = 'f%d', known_by = '*' },", i)
		}
		s, err := scenarios.LoadBytes([]byte(lineWithFact+"adversary = [{ nodes = 'n0', behaviour = 'lie' }]"), "x.toml",
			scenarios.WithSet("trust.model=beta", "knowledge.facts=["+list+"]", setting))
		require.NoError(t, err)
		return fmt.Sprint(s.Warnings())
	}
	assert.Contains(t, warnings(13, "trust.tolerance=10"), "can't block")
	assert.NotContains(t, warnings(14, "trust.tolerance=10"), "can't block")
	assert.Contains(t, warnings(1, "trust.threshold=70%"), "out of reach")
	assert.NotContains(t, warnings(2, "trust.threshold=70%"), "out of reach")
}
