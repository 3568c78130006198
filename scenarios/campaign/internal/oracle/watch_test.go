package oracle

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

var ruleID = regexp.MustCompile(`\[[A-Z]\d+\]`)

// Watched and docs/protocols.md have the same rule ids, each once and in the same section.
func TestWatchedRulesAreThoseOfThePage(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../../docs/protocols.md")
	require.NoError(t, err)
	var inPage, inTable []string
	for _, section := range strings.Split("\n"+string(text), "\n#")[2:] { // without the title
		heading, body, _ := strings.Cut(strings.TrimLeft(section, "# "), "\n")
		ids := ruleID.FindAllString(body, -1)
		assert.NotEmpty(t, ids, "the section %q has no rule ids", heading)
		for _, id := range ids {
			inPage = append(inPage, heading+" "+id)
		}
	}
	seen := map[string]bool{}
	for _, w := range Watched {
		id, _, _ := strings.Cut(w.Rule, " ")
		assert.False(t, seen[id], "two rules have the id %s", id)
		seen[id] = true
		inTable = append(inTable, w.Section+" "+id)
	}
	assert.ElementsMatch(t, inPage, inTable)
}

// Every name in Watched is an oracle or an invariant, and every rule oracle is in Watched.
func TestWatchersExist(t *testing.T) {
	t.Parallel()
	var names []string
	for _, o := range Oracles() {
		names = append(names, o.Name)
	}
	for _, i := range trace.InvariantDocs {
		assert.NotContains(t, names, i.Name, "an oracle and an invariant have one name")
		names = append(names, i.Name)
	}
	for _, w := range Watched {
		for _, by := range strings.Fields(w.By) {
			assert.Contains(t, names, by, w.Rule)
		}
	}
	for _, r := range rules {
		assert.True(t, slices.ContainsFunc(Watched, func(w Watch) bool { return slices.Contains(strings.Fields(w.By), r.name) }), "%s watches nothing", r.name)
	}
}
