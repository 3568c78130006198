package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/scenarios/expect"
)

// languageTopic is the help on the expressions in [[expect]]. It is no command.
func languageTopic() *cobra.Command {
	topic := &cobra.Command{
		Use: "language", Short: "Reference for [[expect]] expressions, with examples",
		Example: "  meshsim help language",
	}
	topic.SetHelpFunc(func(cmd *cobra.Command, _ []string) {
		fmt.Fprint(cmd.OutOrStdout(), languageText())
	})
	return topic
}

// languageText describes the language for a terminal.
func languageText() string {
	const longest, width = 26, 100
	var b strings.Builder
	for i, s := range expect.Language() {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(s.Title + "\n")
		if s.Text != "" {
			b.WriteString("  " + wrapped(s.Text, width-2, "  ") + "\n")
		}
		for _, row := range s.Rows {
			name, indent := row[0], strings.Repeat(" ", longest+4)
			if len([]rune(name)) > longest {
				name += "\n" + indent
			} else {
				name += strings.Repeat(" ", longest+2-len([]rune(name)))
			}
			b.WriteString(strings.TrimRight("  "+name+wrapped(row[1], width-longest-4, indent), " \n") + "\n")
		}
	}
	return b.String()
}

// wrapped breaks a text into lines, and indents all but the first.
func wrapped(text string, width int, indent string) string {
	var b strings.Builder
	used := 0
	for word := range strings.FieldsSeq(text) {
		n := len([]rune(word))
		switch {
		case used == 0:
		case used+1+n > width:
			b.WriteString("\n" + indent)
			used = 0
		default:
			b.WriteByte(' ')
			used++
		}
		b.WriteString(word)
		used += n
	}
	return b.String()
}
