package cli

import (
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/cireport"
	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/diagnostic"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/sweep"
)

func (a *app) scenarioValidate() *cobra.Command {
	var f batchFlags
	cmd := &cobra.Command{
		Use: "validate SCENARIO…", Short: "Check scenarios for errors without running them",
		Long: `Check scenarios for errors without running them. Given several scenarios, a
folder or a pattern such as 'net-*.toml', validate prints a table with the worst
result first.`,
		Example: "  meshsim scenario validate my.toml --json\n  meshsim scenario validate scenarios/",
		Args:    someScenarios, ValidArgsFunction: completeSeveral,
		RunE: func(_ *cobra.Command, args []string) error {
			files, single, err := a.selectScenarios(args)
			switch err = errors.Join(err, f.check()); {
			case err != nil:
				return err
			case single:
				return a.validate(files[0])
			}
			return a.runBatch(&batch{verb: "scenario validate", good: "ok", batchFlags: f, do: func(_ context.Context, file string) *fileOutcome {
				o, _ := a.validated(file)
				return o
			}}, files)
		},
	}
	f.register(cmd)
	a.registerDenyWarnings(cmd)
	return cmd
}

// validity is the JSON document of `scenario validate`.
type validity struct {
	OK       bool                    `json:"ok"`
	Errors   schema.Errors           `json:"errors"`
	Warnings []diagnostic.Diagnostic `json:"warnings"`

	AllWarnings []run.Notice `json:"all_warnings,omitempty"` // with their names, and the allowed ones
	Notes       []string     `json:"notes,omitempty"`        // what was not checked
}

func (a *app) validate(name string) error {
	o, s := a.validated(name)
	a.judgeWarnings(o)
	a.setStatus(o.status)
	a.outcomes = []*fileOutcome{o}
	if a.json {
		return a.printJSON(a.judgedDocument(o))
	}
	if s == nil {
		return o.errors
	}
	for _, w := range o.warnings {
		a.printWarning(w)
	}
	p := a.printer()
	p.Line("%s: %s", name, p.Paint(o.word("ok")))
	if !a.quiet {
		p.Rows("note", o.notes...)
	}
	return p.Err
}

// validated checks one scenario; s is nil if it can't be used.
func (a *app) validated(name string) (o *fileOutcome, s *schema.Scenario) {
	o = &fileOutcome{file: name}
	v := validity{OK: true, Errors: schema.Errors{}, Warnings: []diagnostic.Diagnostic{}}
	s, err := a.loadAsWritten(name)
	var warnings []diagnostic.Diagnostic
	if err == nil {
		warnings, err = run.Validate(s)
	}
	var plan *sweep.Plan
	if err == nil && s.Sweep != nil {
		plan, err = sweep.NewPlan(s)
	}
	if err != nil {
		a.fail(o, err)
		v.OK, v.Errors = false, o.errors
		o.document = v
		return o, nil
	}
	v.Warnings = append(v.Warnings, warnings...)
	o.warnings = tally.Lints(s)
	ofOtherCommands := run.NoticesOf(s, append(validate.FaultModelWarnings(s), validate.UntestedKeyWarnings(s)...))
	if plan != nil {
		ofPoints, notes := plan.PointLints(s, o.warnings)
		ofOtherCommands = append(ofOtherCommands, ofPoints...)
		o.notes = slices.Concat(o.notes, notes, plan.SkipNotes(a.verbose || a.json))
	}
	for _, w := range ofOtherCommands {
		o.warnings = append(o.warnings, w)
		if !w.Allowed {
			v.Warnings = append(v.Warnings, w.Problem())
		}
	}
	v.AllWarnings, v.Notes = o.warnings, o.notes
	if n := len(v.Warnings); n > 0 {
		o.note = console.Plural(int64(n), "warning")
	}
	o.document, o.cases = v, []cireport.Case{{Name: cireport.ValidCase}}
	return o, s
}
