package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/suggest"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// applyEnvironment refuses empty flags, and applies MESHSIM_NAME for every flag --name
// that is not given, except --version. The seed is left to schema.WithEnv, which gives it lower
// precedence than --set.
func (a *app) applyEnvironment(cmd *cobra.Command, _ []string) error {
	var problems schema.Errors
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Value.Type() == "string" && f.Value.String() == "" {
			// Usually an unset shell variable: --seed=$SEED.
			problems = append(problems, diagnostic.Diagnostic{File: "--" + f.Name, Message: "can't be empty"})
		}
		value := os.Getenv(variable(f.Name))
		if _, exempt := f.Annotations[withoutVariable]; exempt || value == "" || f.Changed || slices.Contains([]string{"help", "seed", "version"}, f.Name) {
			return
		}
		f.Changed = true
		if err := f.Value.Set(value); err != nil {
			problems = append(problems, diagnostic.Diagnostic{
				File: variable(f.Name), Value: value, Message: fmt.Sprintf("%q is not a valid %s", value, f.Value.Type()),
			})
		}
	})
	if len(problems) > 0 {
		return problems
	}
	return nil
}

// withoutVariable annotates a flag that the environment does not set.
const withoutVariable = "without variable"

func ignoreVariables(cmd *cobra.Command, flags ...string) {
	for _, name := range flags {
		cmd.Flags().Lookup(name).Annotations = map[string][]string{withoutVariable: nil}
	}
}

// variable returns the environment variable for a flag.
func variable(flag string) string {
	return "MESHSIM_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// wantsJSON reports whether a command line, which may be wrong, asks for JSON.
func wantsJSON(args []string) bool {
	if i := slices.Index(args, "--"); i >= 0 {
		args = args[:i]
	}
	wanted, _ := strconv.ParseBool(os.Getenv(variable("json")))
	for _, arg := range args {
		if value, ok := strings.CutPrefix(arg, "--json="); ok {
			wanted, _ = strconv.ParseBool(value)
		} else if arg == "--json" {
			wanted = true
		}
	}
	return wanted
}

// argCount accepts least to most arguments, and otherwise shows the usage.
func argCount(least, most int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if least <= len(args) && len(args) <= most {
			return nil
		}
		given := "no arguments"
		if len(args) > 0 {
			given = fmt.Sprintf("%d arguments (%s)", len(args), strings.Join(args, " "))
		}
		return fmt.Errorf("%s: %s given; usage: %s", cmd.CommandPath(), given, cmd.UseLine())
	}
}

// requireSubcommand makes cmd a command that only has subcommands.
func (a *app) requireSubcommand(cmd *cobra.Command) {
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			return unknownCommand(cmd, args[0])
		}
		return nil
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if a.json {
			return fmt.Errorf("%s --json: a command is missing; allowed: %s", cmd.CommandPath(), strings.Join(subcommandNames(cmd), " "))
		}
		return cmd.Help()
	}
}

func unknownCommand(cmd *cobra.Command, word string) error {
	allowed := subcommandNames(cmd)
	guess := suggest.Word(word, allowed)
	for _, group := range cmd.Commands() {
		if found, _, _ := group.Find([]string{word}); found != group {
			guess = group.Name() + " " + found.Name()
			break
		}
	}
	return fmt.Errorf("%s has no command %q%s; allowed: %s", cmd.CommandPath(), word, suggest.Hint(guess), strings.Join(allowed, " "))
}

func subcommandNames(cmd *cobra.Command) (names []string) {
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// flagError adds the known flags, or the usage, to an error about flags.
func flagError(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return fmt.Errorf("%w; usage: %s", err, cmd.UseLine())
	}
	var allowed []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { allowed = append(allowed, f.Name) })
	name, _, _ := strings.Cut(cmp.Or(unknown.GetSpecifiedShortnames(), unknown.GetSpecifiedName()), "=") // -seed=1 counts as shorthands
	guess := suggest.Word(name, allowed)
	if guess != "" {
		guess = "--" + guess
	}
	return fmt.Errorf("%w%s; allowed: --%s", err, suggest.Hint(guess), strings.Join(allowed, " --"))
}

// helpCommand is like cobra's, but reports an unknown command as an error.
func helpCommand() *cobra.Command {
	return &cobra.Command{
		Use: "help [COMMAND]", Short: "Show help for a command; with -v, all its details",
		Example: "  meshsim help run\n  meshsim help run -v",
		RunE: func(cmd *cobra.Command, args []string) error {
			found, rest, err := cmd.Root().Find(args)
			if err != nil {
				return err
			}
			if len(rest) > 0 {
				return unknownCommand(found, rest[0])
			}
			return found.Help()
		},
	}
}

func completeScenarios(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var names []string
	for _, e := range load.Library() {
		if e.Group != "" {
			names = append(names, e.Name+"\t"+e.Description)
		}
	}
	return names, cobra.ShellCompDirectiveDefault
}
