package cli

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/verdict/check"
	"meshsim/verdict/failure"
)

func registerExpectation(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "expectation", "", "select another failed expectation by its `NAME` or expression")
}

// selectExpectation records a failed expectation as the scenario's failure, which blame and shrink preserve.
// It does nothing if name is empty.
func selectExpectation(s *schema.Scenario, name string, stop func() bool) error {
	if name == "" {
		return nil
	}
	if s.Record != nil {
		s.Record.FailFast = false
	}
	r, err := run.Run(s, scenarios.Options{Stop: stop, OutcomeOnly: true, NoDigest: true})
	if err != nil {
		return err
	}
	if r.Interrupted {
		return rerun.ErrInterrupted
	}
	checks := tally.ChecksOf(r)
	c, err := checks.FailedExpectation(name)
	if err != nil {
		return err
	}
	if !r.ReachedEnd || checks.First().Kind == failure.Program {
		if i := slices.IndexFunc(checks, check.Check.Fatal); i >= 0 {
			c = checks[i]
		}
		return fmt.Errorf("--expectation needs a complete run, so fix this failure first: %s", c.Identity().Title())
	}
	s.Record = cmp.Or(s.Record, &schema.Record{Engine: scenarios.Engine})
	s.Record.Failure = c.Description()
	s.Record.Identity = c.Identity().Store(s.Record.Failure)
	return nil
}
