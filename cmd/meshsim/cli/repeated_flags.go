package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// accumulates reports whether a flag keeps all its values if it is repeated.
func accumulates(f *pflag.Flag) bool {
	switch f.Value.(type) {
	case pflag.SliceValue, *nameList:
		return true
	}
	return false
}

// refuseRepeatedFlags refuses different values for a flag that holds only one, since the parser would
// silently keep the last. args is the whole command line, which cmd has already parsed.
func refuseRepeatedFlags(cmd *cobra.Command, args []string) error {
	if cmd.DisableFlagParsing { // the flags belong to another program
		return nil
	}
	given := map[*pflag.Flag][]string{}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.AddFlagSet(cmd.Flags())
	err := flags.ParseAll(args, func(f *pflag.Flag, value string) error {
		quoted := strconv.Quote(value)
		if !accumulates(f) && !slices.Contains(given[f], quoted) {
			given[f] = append(given[f], quoted)
		}
		return nil
	})
	if err != nil {
		return err
	}
	var problems schema.Errors
	flags.VisitAll(func(f *pflag.Flag) {
		if values := given[f]; len(values) > 1 {
			_, usage := pflag.UnquoteUsage(f)
			message := fmt.Sprintf("is repeated, with %s; give it once (%s)", strings.Join(values, " and "), usage)
			problems = append(problems, diagnostic.Diagnostic{File: "--" + f.Name, Message: message})
		}
	})
	if len(problems) > 0 {
		return problems
	}
	return nil
}
