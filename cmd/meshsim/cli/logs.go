package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"meshsim/explain"
)

func (a *app) logsCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "logs FILE [NODE]",
		Short: "Show the log lines of programs in virtual time",
		Long: `Show the log lines of your programs, with the simulated time and the node: what
Go code logged through Host.Logger, and what Go daemons and external nodes
printed or failed with. -q prints only the text of each line.

FILE is a scenario, a failure file or a trace. A trace lacks the output of
external nodes, which have the key exec.`,
		Example: "  meshsim logs run.mtrace.zst n2",
		Args:    argCount(1, 2), ValidArgsFunction: completeScenarios,
		RunE: func(_ *cobra.Command, args []string) error { return a.logs(args[0], strings.Join(args[1:], "")) },
	}
	a.registerExec(cmd)
	return cmd
}

func (a *app) logs(name, node string) error {
	o, _, done := a.watch(name)
	defer done()
	run, err := a.openRun(name, o, explain.OfEvents)
	if err != nil {
		return err
	}
	if _, err := nodesOf(run.Scenario, name, node); err != nil {
		return err
	}
	lines, err := explain.Logs(run, node)
	if done(); err != nil {
		return withFile(name, err)
	}
	if a.printNotes(run.Notes); a.json {
		return a.printJSON(map[string]any{"lines": lines})
	}
	p := a.printer()
	p.Layout.Width = 0 // logs are data
	for _, l := range lines {
		if a.quiet {
			p.Line("%s", l.Text())
		} else {
			p.Line("%14v  %-6s %-5s %s", l.T, l.Node, l.Level, l.Text())
		}
	}
	return p.Err
}
