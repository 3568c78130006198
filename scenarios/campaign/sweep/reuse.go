package sweep

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"meshsim/internal/cmdspec"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// hasUserCode reports whether programs, commands or custom Go code take part in the point's runs.
// Its ID can't cover the modules, files and variables that these read.
func (p Point) hasUserCode() bool {
	s := (*schema.Scenario)(p.scenario)
	return build.HasPrograms(s) || cmdspec.Any(s) || !build.CodeOf(s).IsZero()
}

// whyRestart returns why the stored runs can't be reused, or "" if they can.
// samePlan says that the last sweep in the folder had this plan.
func (s *Sweep) whyRestart(stored *Results, samePlan bool) (string, error) {
	if !slices.ContainsFunc(s.Plan.Points, Point.hasUserCode) {
		return "", nil
	}
	resumes := samePlan && stored.Missing > 0
	if !resumes && !s.Reuse {
		return "your code may have changed; if it hasn't, --reuse saves time", nil
	}
	// Points may have different programs, and a fix may change only the runs that failed.
	type sample struct{ programs, verdict string }
	repeated := map[sample]bool{}
	for i, at := range stored.Points {
		point := &s.Plan.Points[i]
		programs, err := point.scenario.Programs()
		if err != nil {
			return "", err
		}
		for n, run := range at.Runs {
			kind := sample{fmt.Sprint(programs), run.Verdict}
			if repeated[kind] {
				continue
			}
			repeated[kind] = true
			r, err := point.run(at.Seeds[n], s.Plan.formulas, s.Stop)
			if err != nil || s.stopped() { // an interrupted run shows no change
				return "", err
			}
			if !run.equal(s.Plan.newRun(r)) {
				return fmt.Sprintf("seed %d now has a different result", at.Seeds[n]), nil
			}
		}
	}
	return "", nil
}

// equal compares two runs as the journal stores them.
func (r *Run) equal(other *Run) bool {
	a, errA := json.Marshal(r)
	b, errB := json.Marshal(other)
	return errA == nil && errB == nil && bytes.Equal(a, b)
}

// ReuseNote says how many stored runs the sweep reused. It returns "" if the folder had none.
func (r *Results) ReuseNote() string {
	if r.stored == 0 {
		return ""
	}
	note := fmt.Sprintf("stored runs: %d of %d reused", r.Reused, r.stored)
	if r.whyRestarted != "" {
		note += ", because " + r.whyRestarted
	}
	return note
}
