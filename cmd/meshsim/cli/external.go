package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	nodeprogram "meshsim/scenarios/program"
	"meshsim/scenarios/program/starter"
	"meshsim/scenarios/rerun"
)

func (a *app) externalCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "external",
		Short:   "Write a node in a language of your own, and check it",
		Long:    "Write a node in a language of your own, and check it. See docs/programs.md.",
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
	cmd := &cobra.Command{
		Use:   "new DIR",
		Short: "Write a node to start from, with a scenario",
		Long: `Write a node to start from, with a scenario that runs it. DIR may hold other files.
Existing files are kept, with a warning if they differ from the starter's.`,
		Example: "  meshsim external new notes\n  meshsim external new notes --lang go\n  meshsim external new gossip --example gossip",
		Args:    argCount(1, 1),
		RunE: func(cmd *cobra.Command, args []string) error {
			i := slices.Index(names, lang)
			switch {
			case i < 0:
				return fmt.Errorf("--lang %s: is not known; allowed: %s", lang, strings.Join(names, " "))
			case example == "":
				return a.newExternal(args[0], starter.Languages[i].Files(), starter.Languages[i].Build)
			case !slices.Contains(starter.Examples(), example):
				return fmt.Errorf("--example %s: is not known; allowed: %s", example, strings.Join(starter.Examples(), " "))
			case i > 0:
				return fmt.Errorf("--example %s: is in %s, not in %s", example, names[0], lang)
			}
			return a.newExternal(args[0], starter.Example(example), "")
		},
	}
	cmd.Flags().StringVar(&lang, "lang", names[0], "write it in `LANGUAGE`: "+strings.Join(names, " "))
	cmd.Flags().StringVar(&example, "example", "", "write the example `NAME`: "+strings.Join(starter.Examples(), " "))
	return cmd
}

func (a *app) externalCheckCommand() *cobra.Command {
	var mode, dir string
	cmd := &cobra.Command{
		Use:   "check -- COMMAND...",
		Short: "Ask a program every kind of question, and say what it gets wrong",
		Long: `Ask a program every kind of question that a node gets, twice, and say what it gets
wrong. COMMAND is what exec has in a scenario.

Exit status: 0 all is well, 1 something is wrong, 2 the program can't be started.`,
		Example: "  meshsim external check -- python3 node.py\n  meshsim external check --mode node -- ./node",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fmt.Errorf("%s: no program given; usage: %s", cmd.CommandPath(), cmd.UseLine())
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if mode != "node" && mode != "app" {
				return fmt.Errorf("--mode %s: is not known; allowed: node app", mode)
			}
			return a.checkExternal(args, dir, mode == "app")
		},
	}
	cmd.Flags().StringVar(&mode, "mode", "app", "`MODE` of the node in scenarios: app or node")
	cmd.Flags().StringVar(&dir, "exec-dir", ".", "start the program from `DIR`")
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
	wrong := 0
	for _, f := range findings {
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
			p.line("%s  %s", p.paint("failed"), f.Name)
			p.lines("        ", f.Detail)
		case !a.quiet:
			p.line("%s  %s", p.paint("passed"), f.Name)
		}
	}
	if wrong == 0 {
		p.line("%d of %d hold: it can be a node", len(findings), len(findings))
	} else {
		p.line("%d of %d are wrong", wrong, len(findings))
	}
	return p.err
}
