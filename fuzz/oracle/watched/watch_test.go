package watched

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var ruleID = regexp.MustCompile(`\[[A-Z]\d+\]`)

// Rules and the docs have the same rule ids, each once and in the same section.
func TestWatchedRulesAreThoseOfThePage(t *testing.T) {
	t.Parallel()
	var inPage, inTable []string
	for _, page := range []string{"protocols", "links", "radio"} {
		text, err := os.ReadFile("../../../docs/spec/" + page + ".md")
		require.NoError(t, err)
		for _, section := range strings.Split("\n"+string(text), "\n#")[2:] { // without the title
			heading, body, _ := strings.Cut(strings.TrimLeft(section, "# "), "\n")
			ids := ruleID.FindAllString(body, -1)
			assert.True(t, ids != nil || page == "radio", "the section %q has no rule ids", heading)
			for _, id := range ids {
				inPage = append(inPage, "docs/spec/"+page+".md "+heading+" "+id)
			}
		}
	}
	seen := map[string]bool{}
	for _, w := range Rules {
		id, _, _ := strings.Cut(w.Rule, " ")
		assert.False(t, seen[id], "two rules have the id %s", id)
		seen[id] = true
		inTable = append(inTable, Page(w)+" "+w.Section+" "+id)
	}
	assert.ElementsMatch(t, inPage, inTable)
}
