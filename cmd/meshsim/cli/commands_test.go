package cli

import (
	"io"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHelpGroupsCommands(t *testing.T) {
	var out strings.Builder
	require.Equal(t, exitPassed, execute([]string{"--help"}, nil, &out, io.Discard))
	_, list, _ := strings.Cut(out.String(), "\nExamples:\n")
	_, list, _ = strings.Cut(list, "\n\n")
	list, _, _ = strings.Cut(list, "\n\nFlags:")

	// Reduce each heading and each command to its first word.
	got := strings.Fields(regexp.MustCompile(`(?m)^ *(\w+).*$`).ReplaceAllString(list, "$1"))
	assert.Equal(t, strings.Fields(`
		Run run sweep fuzz demo
		Debug explain inspect logs shrink blame keep fork replay diff check
		Analyse report export topology
		Author scenario external go
		Additional version help completion`), got)
}

func TestCommandSummariesFitOneLine(t *testing.T) {
	const width = 80 - len("  completion  ")
	check := func(c *cobra.Command) {
		assert.NotEmpty(t, c.Short, c.Name())
		assert.LessOrEqual(t, utf8.RuneCountInString(c.Short), width, c.Short)
	}
	for _, c := range (&app{}).root().Commands() {
		check(c)
		for _, sub := range c.Commands() {
			check(sub)
		}
	}
}
