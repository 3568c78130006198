package cli

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"meshsim/internal/outfile"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// namesOutput reports whether a flag names an output file. Input files are arguments, so
// that is every flag whose help calls its value FILE.
func namesOutput(f *pflag.Flag) bool {
	placeholder, _ := pflag.UnquoteUsage(f)
	return placeholder == "FILE"
}

// prepare runs before every command. It checks the flags, protects the arguments and checks the outputs.
func (a *app) prepare(cmd *cobra.Command, args []string) error {
	if err := errors.Join(refuseRepeatedFlags(cmd, a.args), a.applyEnvironment(cmd, args)); err != nil {
		return err
	}
	if cmd.Name() == "import" { // it never replaces a file
		return nil
	}
	outfile.Protect(args...)
	var errs []error
	var flags []string // the names of a.outputs
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if path := f.Value.String(); namesOutput(f) && path != "" {
			for i, earlier := range a.outputs {
				if outfile.Collide(earlier, path) {
					errs = append(errs, fmt.Errorf("--%s %s and --%s %s would overwrite each other", flags[i], earlier, f.Name, path))
				}
			}
			flags, a.outputs = append(flags, f.Name), append(a.outputs, path)
			errs = append(errs, outfile.CheckNotScenario(path))
		}
	})
	return errors.Join(errs...)
}

// checkOutputs refuses, before a scenario runs, the outputs that would replace one of its
// files. Loading has protected all of these except the files of its programs.
func (a *app) checkOutputs(s *schema.Scenario) error {
	for name := range assemble.ProgramFiles(s) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(s.Origin().ExecDir(), name)
		}
		outfile.Protect(name)
	}
	var errs []error
	for _, path := range a.outputs {
		errs = append(errs, outfile.Check(path))
	}
	return errors.Join(errs...)
}
