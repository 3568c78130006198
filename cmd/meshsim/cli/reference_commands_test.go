package cli

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
)

// commandPage describes the command line, from the commands themselves.
func commandPage(t *testing.T) string {
	root := Command()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	p := newPage(t, "Command line", "SCENARIO is a TOML file, `-` for stdin, or the name of a [built-in](../../scenarios/library/README.md). FILE may be `-` for stdin or stdout. "+
		"`meshsim help COMMAND` prints a summary of a command, and with `-v` the whole text of its section here.")

	p.table("command", "description")
	visit(root, func(c *cobra.Command) {
		p.row("["+code(use(c))+"](#"+anchor(c)+")", c.Short)
	})
	p.text("\n## Global flags")
	p.flags(root.PersistentFlags())
	p.text("\n`--help` or `-h` prints the help for a command.")
	p.text("\nA flag that is marked as repeatable, or that lists nodes or kinds of events, collects all its values. " +
		"Repeating any other flag with a different value is an error. Each `--set` or `--assume` applies on top of those before it.")
	p.environment()
	p.text("\n## Exit status\n\nIf several statuses apply, meshsim returns the first in this order: %s.", severityOrder())
	p.table("status", "meaning")
	ascending := slices.Clone(statuses)
	slices.SortFunc(ascending, func(a, b exitMeaning) int { return a.status - b.status })
	for _, s := range ascending {
		p.row(strconv.Itoa(s.status), s.meaning)
	}
	visit(root, p.command)
	return p.String()
}

func (p *page) environment() {
	p.text("\n## Environment variables")
	p.table("variable", "meaning")
	p.row("`MESHSIM_NAME`", "sets the flag `--name` of any command that lists the variable, unless the command line sets it: `MESHSIM_SEED=7`, `MESHSIM_TRACE_LEVEL=summary`, `MESHSIM_JSON=true`. `--set seed=N` overrides `MESHSIM_SEED`")
	p.row("`NO_COLOR`", "disables colour if not empty. Colour is also disabled if `TERM=dumb` or the output is not a terminal")
}

// severityOrder lists the exit statuses, most serious first.
func severityOrder() string {
	var all []string
	for _, s := range statuses {
		all = append(all, strconv.Itoa(s.status))
	}
	return strings.Join(all, ", ")
}

// visit calls f for every command that does something, in the order of the help.
func visit(c *cobra.Command, f func(*cobra.Command)) {
	for _, sub := range c.Commands() {
		group := sub.Name() != "completion" && sub.HasSubCommands()
		if !group || strings.Contains(sub.Use, " ") { // takes arguments of its own
			f(sub)
		}
		if group {
			visit(sub, f)
		}
	}
}

// use returns how a command is called, without meshsim.
func use(c *cobra.Command) string {
	line := strings.TrimPrefix(c.CommandPath()+strings.TrimPrefix(c.Use, c.Name()), "meshsim ")
	if c.Name() == "completion" {
		return line + " SHELL"
	}
	return line
}

func anchor(c *cobra.Command) string { return strings.ReplaceAll(commandName(c), " ", "-") }

// command is the section of one command.
func (p *page) command(c *cobra.Command) {
	p.text("\n## %s\n\n```\nmeshsim %s\n```", commandName(c), use(c))
	if c.Name() == "completion" { // cobra's own
		var shells []string
		for _, shell := range c.Commands() {
			shells = append(shells, shell.Name())
		}
		p.text("\nPrint a completion script for commands, flags and scenario names. SHELL is one of %s. `meshsim completion SHELL --help` explains how to load the script.", code(shells...))
		return
	}
	about := c.Long
	if about == "" {
		about = c.Short + "."
	}
	assert.NotContains(p, about, "<", "would be HTML")
	p.helpText(about)
	if c.HasAvailableLocalFlags() {
		p.flags(c.LocalNonPersistentFlags())
	}
	p.text("\n```\n%s\n```", strings.ReplaceAll(strings.TrimPrefix(c.Example, "  "), "\n  ", "\n"))
}

// helpText adds a plain text. The indented lines that end a paragraph are aligned, so they become a code block.
func (p *page) helpText(text string) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		prose, indented, hasIndented := strings.Cut("\n"+paragraph, "\n  ")
		if prose != "" {
			p.text("%s", strings.ReplaceAll(prose, "*", `\*`))
		}
		if hasIndented {
			p.text("\n```text\n%s\n```", strings.ReplaceAll(indented, "\n  ", "\n"))
		}
	}
}

// flags adds a table of flags, each with its environment variable.
func (p *page) flags(flags *pflag.FlagSet) {
	begun := false
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Name == "help" || f.Hidden {
			return
		}
		if !begun {
			p.table("flag", "variable", "meaning")
			begun = true
		}
		value, meaning := pflag.UnquoteUsage(f)
		flag := "--" + f.Name
		if f.Shorthand != "" {
			flag = "-" + f.Shorthand + ", " + flag
		}
		if value != "" {
			flag += " " + value
		}
		if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
			meaning += " (default: " + f.DefValue + ")"
		}
		env := code(variable(f.Name))
		if _, exempt := f.Annotations[withoutVariable]; exempt {
			env = "none"
		}
		p.row(code(flag), env, meaning)
	})
}
