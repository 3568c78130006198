package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/tests/scenariotest"
)

func TestOneMessageNamesAllThatALiarLacks(t *testing.T) {
	parts := []struct{ setting, advice string }{
		{`handshake.auto = "all"`, "handshakes (handshake.auto"},
		{`knowledge.facts = [{ id = "f1", known_by = "*" }]`, "a fact (knowledge.facts"},
		{`traffic = [{ kind = "facts", to = "each", interval = "5s" }]`, "traffic that states facts"},
	}
	for present := range 1 << len(parts) {
		text := "topology = { kind = \"ring\", nodes = 5 }\nadversary = [{ nodes = \"n1\", behaviour = \"lie\" }]\n"
		for i, part := range parts {
			if present&(1<<i) != 0 {
				text += part.setting + "\n"
			}
		}
		var message string
		if s, err := scenariotest.Parse(text); err != nil {
			message = err.Error()
		} else {
			message = whyIdle(t, s)
		}
		for i, part := range parts {
			assert.Equal(t, present&(1<<i) == 0, strings.Contains(message, part.advice), "%s\n%s", text, message)
		}
	}
}

// whyIdle returns the reason why the first adversary of a scenario can't act.
func whyIdle(t *testing.T, s *schema.Scenario) string {
	m, err := topology.New(s)
	require.NoError(t, err)
	return validate.WhyIdle(s, m, 0)
}
