package cli

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/internal/hosting/isolate"
	"meshsim/scenarios"
)

// savedFailure is a failure file that this command wrote.
type savedFailure struct {
	path string
	exec []string // see execArguments; they allow no more than the failed run was allowed
}

// addSaved notes a failure file for --html. path is "" if none was written, and s is nil for a generated scenario.
func (o *fileOutcome) addSaved(path string, s *scenarios.Scenario) {
	f := savedFailure{path: path}
	if s != nil {
		f.exec = execArguments(s)
	}
	if path != "" {
		o.saved = append(o.saved, f)
	}
}

func registerHTML(cmd *cobra.Command) {
	cmd.Flags().Bool("html", false, "write an HTML report beside each failure file, as NAME-SEED.html")
}

// writeFailurePages implements --html.
func (a *app) writeFailurePages(cmd *cobra.Command) {
	if wanted, _ := cmd.Flags().GetBool("html"); !wanted {
		return
	}
	for _, o := range a.outcomes {
		for _, f := range o.saved {
			// Recorded responses show the failure even if a program is not deterministic, so they come first.
			err := a.writeFailurePage(f.path, nil)
			if err != nil {
				err = a.writeFailurePage(f.path, f.exec)
			}
			if err != nil && !a.interrupted() {
				a.stderrLine("warning: %s has no HTML report: %v", f.path, err)
			}
		}
	}
}

// writeFailurePage runs `report` in a new process, where this command's overrides don't apply
// again, and where a crash loses only one page.
func (a *app) writeFailurePage(path string, flags []string) error {
	program, err := isolate.Executable()
	if err != nil {
		return err
	}
	page := strings.TrimSuffix(path, ".fail.toml") + ".html"
	if info, err := os.Lstat(page); err == nil && !info.Mode().IsRegular() { // --out would follow a link
		return fmt.Errorf("%s is not a regular file", page)
	}
	cmd := exec.CommandContext(a.context(), program, slices.Concat([]string{"report", "--out", page}, flags, []string{"--", path})...)
	cmd.Args[0] = os.Args[0] // the page suggests commands
	var stderr bytes.Buffer
	cmd.Env, cmd.Stderr = withoutFlags(os.Environ()), &stderr
	if err := runChild(cmd); err != nil {
		return fmt.Errorf("%w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return nil
}
