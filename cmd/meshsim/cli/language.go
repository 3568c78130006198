package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/verdict/expect"
)

// languageSummary fits two screens of 24 lines. Tests check that its assertions match docs/scenarios/write-expectations.md.
const languageSummary = `Copy an assertion to the end of your scenario. "split" names one of its faults.

[[expect]]
name = "all routes recover within 5 s"
settles = "routing.converged"
after = "split"
limit = "5s"

[[expect]]
name = "messages arrive within 8 hops"
at_end = """traffic.hops.max <= 8 and traffic.out_of_hops == 0 \
  and traffic.availability >= '95%'"""

[[expect]]
name = "every liar is blocked"
settles = "trust.detection_ratio == 1"
by = "30s"

[[expect]]
name = "99 % of messages arrive"
at_end = "traffic.availability >= '99%'"

[[expect]]
name = "95 % of messages arrive within 200 ms"
at_end = "traffic.availability_within('200ms') >= '95%'"

The key says when the expression must be true:
  at_end      at the end of the run
  always      at every instant, or whenever the condition in "while" is true
  stays       from the time in "from" until the end
  eventually  at least once by the time in "by"
  within      at least once within "limit" of the end of the fault in "after"
  settles     like eventually or within, but it must then stay true

An expression can contain:
  values      3   '40ms'   '99%'   'n3'   true   ['n1', 'n2']
  operators   == != < <= > >=   and or not   + - * /   in
  metrics     traffic.loss   trust.false_blocked   last('2s').traffic.delivered
  state       route('n0', 'n5').up   node('n0').up   trust('n0', 'n5')
  lists       all(honest, trust(#, 'n7') == 'blocked'), where # is each element

An assertion that was never exercised does not pass; its verdict is "vacuous".

More recipes:    docs/scenarios/write-expectations.md
Full reference:  meshsim help language -v
`

// languageTopic is the help on the expressions in [[expect]]. It is no command.
func (a *app) languageTopic() *cobra.Command {
	topic := &cobra.Command{
		Use: "language", Short: "Common [[expect]] assertions; with -v, the full reference",
		Example: "  meshsim help language\n  meshsim help language -v",
	}
	topic.SetHelpFunc(func(cmd *cobra.Command, _ []string) {
		text := languageSummary
		if a.verbose {
			text = languageText()
		}
		a.printHelp(cmd, text)
	})
	return topic
}

// languageText returns the full reference, with a line for each paragraph.
func languageText() string {
	const longest = 26
	var b strings.Builder
	for i, s := range slices.Concat(expect.Language(), expect.MetricSections()) {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(s.Title + "\n")
		if s.Text != "" {
			b.WriteString("  " + strings.Join(strings.Fields(s.Text), " ") + "\n")
		}
		for _, row := range s.Rows {
			name, indent := row[0], strings.Repeat(" ", longest+4)
			if len([]rune(name)) > longest {
				name += "\n" + indent
			} else {
				name += strings.Repeat(" ", longest+2-len([]rune(name)))
			}
			b.WriteString(strings.TrimRight("  "+name+row[1], " \n") + "\n")
		}
	}
	return b.String()
}
