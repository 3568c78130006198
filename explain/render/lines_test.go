package render

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/explain"
	"meshsim/internal/text/abridge"
)

func TestOnlyVerboseLinesHaveMinorEventsAndDanglingCauses(t *testing.T) {
	x := &explain.Explanation{Question: "why", Accounts: []explain.CausalChain{
		{Title: "losses", Steps: []explain.Step{{Seq: 2, Text: "sent"}, {Seq: 3, Text: "lost", Because: []string{"#1", "#2", "a crash"}}}},
		{Title: "successes", Steps: []explain.Step{{Seq: 1, Text: "accepted"}}},
	}}
	x.Hints.Limit("successes", 0)
	brief, verbose := strings.Join(Lines(x, false), "\n"), strings.Join(Lines(x, true), "\n")
	for text, isBrief := range map[string]bool{"cause: #1": false, "accepted": false, "cause: #2": true, "cause: a crash": true} {
		assert.Contains(t, verbose, text)
		assert.Equal(t, isBrief, strings.Contains(brief, text), text)
	}
	assert.Contains(t, brief, "-v lists more")
}

func TestClippedFindingsLeaveNoHeadingAlone(t *testing.T) {
	hints := abridge.Hints{Examples: []string{"example:"}}
	for third, last := range map[string]string{"missing:": "  many", "example:": "  few", "  more": "  more"} {
		got := clipFindings([]string{"unsent:", "  few", third, "  many", "  some", "  others"}, 3, hints)
		assert.Equal(t, last, got[len(got)-2])
		assert.Contains(t, got[len(got)-1], fmt.Sprintf(" %d more lines", 6-(len(got)-1)))
	}
}
