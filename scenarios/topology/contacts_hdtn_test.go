package topology_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

func TestDamagedJSONPlanIsASyntaxError(t *testing.T) {
	t.Parallel()
	const plan = `{"contacts": [
{"source": 1, "dest": 2, "startTime": 0, "endTime": 9},
{"source": 2, "dest": 3, "startTime": 0, "endTime": 8}
]}`
	assert.Len(t, scenariotest.Mesh(t, scenariotest.ContactsTopology, "plan", plan).Nodes, 3)

	stray := strings.Replace(plan, "9},", "9}},", 1)
	for damaged, want := range map[string]string{
		stray:                         "plan:2: syntax: invalid character '}'",
		strings.TrimSuffix(plan, "}"): "plan:4: syntax: unexpected EOF",
		plan + "\n" + plan:            "plan:5: syntax: invalid character '{'",
		strings.Replace(plan, "8}", `8, "dest": 1}`, 1): "plan:3: syntax: duplicate",
	} {
		_, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", damaged)
		assert.ErrorContains(t, err, want)
	}

	stored := fmt.Sprintf("%s[files]\nplan = %q", scenariotest.ContactsTopology, stray)
	assert.Len(t, scenariotest.Mesh(t, stored).Nodes, 2, "a record keeps its reading")
	assert.Contains(t, scenariotest.Warnings(scenariotest.MustParse(t, stored)), "syntax")
}
