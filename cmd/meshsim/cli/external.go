package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/internal/text/suggest"
	nodeprogram "meshsim/scenarios/program"
	"meshsim/scenarios/program/starter"
	"meshsim/scenarios/rerun"
)

func (a *app) externalCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "external",
		Short:   "Create and check an external node, written in any language",
		Long:    "An external node is a program, in any language, that acts as a node.\nSee docs/code/use-other-languages.md.",
		Example: "  meshsim external new notes\n  meshsim external check -- python3 notes/node.py",
	}
	cmd.AddCommand(a.externalNewCommand(), a.externalCheckCommand())
	a.requireSubcommand(cmd)
	return cmd
}

func (a *app) externalNewCommand() *cobra.Command {
	var names []string
	for _, l := range starter.Languages {
		names = append(names, l.Name)
	}
	var lang, example string
	examples := strings.Join(append(starter.Examples(), "host"), " ")
	cmd := &cobra.Command{
		Use:   "new DIR",
		Short: "Create an external node from a template, with a scenario",
		Long: `Create an external node from a template, and a scenario that runs it. DIR may
contain other files. Existing files are kept, with a warning if they differ from
the template's.

--example host creates a Go module that runs net/http on simulated hosts, with a
test.`,
		Example: "  meshsim external new notes\n  meshsim external new notes --lang go\n  meshsim external new gossip --example gossip",
		Args:    argCount(1, 1),
		RunE: func(cmd *cobra.Command, args []string) error {
			i := slices.Index(names, lang)
			switch {
			case i < 0:
				return fmt.Errorf("--lang %s: unknown language%s", lang, suggest.Choices(lang, names))
			case example == "":
				return a.newExternal(args[0], starter.Languages[i].Files(), starter.Languages[i].Build, a.program)
			case example == "host" && lang != "go" && cmd.Flags().Changed("lang"):
				return fmt.Errorf("--example host: available only in go, not in %s", lang)
			case example == "host":
				files, setup := starter.Host()
				return a.newExternal(args[0], files, setup, defaultProgram+" go run .")
			case !slices.Contains(starter.Examples(), example):
				return fmt.Errorf("--example %s: unknown example; allowed: %s", example, examples)
			case i > 0:
				return fmt.Errorf("--example %s: available only in %s, not in %s", example, names[0], lang)
			}
			return a.newExternal(args[0], starter.Example(example), "", a.program)
		},
	}
	cmd.Flags().StringVar(&lang, "lang", names[0], "`LANGUAGE` of the node: "+strings.Join(names, " "))
	cmd.Flags().StringVar(&example, "example", "", "create the example `NAME` instead of the default template: "+examples)
	return cmd
}

func (a *app) externalCheckCommand() *cobra.Command {
	var mode, dir string
	cmd := &cobra.Command{
		Use:   "check -- COMMAND...",
		Short: "Check that an external node follows the node protocol",
		Long: `Send an external node every kind of request that it can receive, twice, and
report any response that is invalid or not deterministic. COMMAND is the value
of exec in a scenario.

Exit status: 0 all checks passed, 1 a check failed, 2 the program can't be
started.`,
		Example: "  meshsim external check -- python3 node.py\n  meshsim external check --mode node -- ./node",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fmt.Errorf("%s: no program given; usage: %s", cmd.CommandPath(), cmd.UseLine())
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if mode != "node" && mode != "app" {
				return fmt.Errorf("--mode %s: unknown mode; allowed: node app", mode)
			}
			return a.checkExternal(args, dir, mode == "app")
		},
	}
	cmd.Flags().StringVar(&mode, "mode", "app", "the node's `MODE`, as set in the scenario: app or node")
	cmd.Flags().StringVar(&dir, "exec-dir", ".", "start the program in `DIR`")
	return cmd
}

func (a *app) checkExternal(command []string, dir string, app bool) error {
	o, _, done := a.watch("checking " + command[0])
	defer done()
	findings, err := nodeprogram.Check(command, dir, app, o.Stop, o.OnStderr)
	done()
	if errors.Is(err, nodeprogram.ErrInterrupted) {
		return rerun.ErrInterrupted
	}
	if err != nil {
		return err
	}
	return a.reportFindings(findings)
}

func (a *app) reportFindings(findings []nodeprogram.Finding) error {
	wrong := 0
	for i, f := range findings {
		if a.quiet || a.json {
			findings[i].Name = cmp.Or(frozenCheckNames[f.Name], f.Name)
		}
		if !f.OK {
			wrong++
			a.setStatus(exitFailed)
		}
	}
	if a.json {
		return a.printJSON(map[string]any{"ok": wrong == 0, "checks": findings})
	}
	p := a.printer()
	for _, f := range findings {
		switch {
		case !f.OK:
			p.Line("%s  %s", p.Paint("failed"), f.Name)
			p.Lines("        ", f.Detail)
		case !a.quiet:
			p.Line("%s  %s", p.Paint("passed"), f.Name)
		}
	}
	if wrong == 0 {
		p.Line(p.Wording("%d of %d hold: it can be a node", "%d of %d checks passed"), len(findings), len(findings))
	} else {
		p.Line(p.Wording("%d of %d are wrong", "%d of %d checks failed"), wrong, len(findings))
	}
	return p.Err
}
