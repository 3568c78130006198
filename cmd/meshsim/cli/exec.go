package cli

import (
	"path/filepath"
	"sync"

	"github.com/spf13/cobra"

	"meshsim/internal/text/shell"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
)

// execFlags say whether and where the programs of nodes may be started.
type execFlags struct {
	allow bool
	dir   string
}

// registerExec adds the flags to a command that runs scenarios.
func (a *app) registerExec(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.exec.allow, "allow-exec", false, "allow a failure file, trace or network file to start the programs that it names")
	cmd.Flags().StringVar(&a.exec.dir, "exec-dir", "", "start programs in `DIR` (default: the scenario's folder)")
}

// registerExplicitExec is registerExec for a command that is older than its flags. A MESHSIM_ALLOW_EXEC
// that was set for other commands must not let it start programs.
func (a *app) registerExplicitExec(cmd *cobra.Command) {
	a.registerExec(cmd)
	ignoreVariables(cmd, "allow-exec", "exec-dir")
}

// option returns the option for the flags that are given.
func (f *execFlags) option() []schema.Option {
	if *f == (execFlags{}) {
		return nil
	}
	return []schema.Option{schema.WithExec(f.allow, f.dir)}
}

// execArguments returns the flags by which a new process starts the programs of a scenario
// like this one.
func execArguments(s *schema.Scenario) []string {
	args := []string{"--exec-dir", s.Origin().ExecDir()}
	if s.Origin().MayExec() {
		args = append(args, "--allow-exec")
	}
	return args
}

// execFor returns the flags by which a command starts the programs of a scenario again that
// was saved in a file, with a blank before; "" if it has none, or is nil.
func execFor(s *schema.Scenario, file string) string {
	if s == nil {
		return ""
	}
	if programs, err := assemble.Programs(s); err != nil || len(programs) == 0 {
		return ""
	}
	if dir := filepath.Clean(s.Origin().ExecDir()); dir != filepath.Dir(file) {
		return " --allow-exec --exec-dir " + shell.Quote(dir)
	}
	return " --allow-exec"
}

// hasCommands reports whether a scenario, which may be nil, has nodes that every rerun must start.
func hasCommands(s *schema.Scenario) bool { return s != nil && cmdspec.Any(s) }

// namesPrograms reports whether a scenario has any exec or command, even one that no node uses.
func namesPrograms(s *schema.Scenario) bool {
	return assemble.HasPrograms(s) || len(cmdspec.Uses(s)) > 0
}

// restrictedTOML returns the text of a scenario for printing. If the scenario may not start its programs,
// the text has a [record], so that saving it under any name doesn't lift that restriction.
func restrictedTOML(s *schema.Scenario) []byte {
	couldStartPrograms := namesPrograms(s) || s.Sweep != nil // a sweep can vary exec
	if couldStartPrograms && !s.Origin().MayExec() && s.Record == nil {
		s = s.Clone()
		s.Record = &schema.Record{}
	}
	return s.TOML()
}

// printProgram prints what the program of a node writes to stderr.
func (a *app) printProgram() func(node, line string) {
	if !a.verbose {
		return nil
	}
	var mu sync.Mutex
	return func(node, line string) {
		mu.Lock()
		defer mu.Unlock()
		a.errPrinter().Verbatim("", node+": "+line) // keeps the tabs of a stack trace
	}
}
