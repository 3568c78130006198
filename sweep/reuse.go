package sweep

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
)

// hasUserCode reports whether programs, commands or custom Go code take part in the point's runs.
// Its ID can't cover the modules, files and variables that these read.
func (p Point) hasUserCode() bool {
	s := p.scenario
	return assemble.HasPrograms(s) || cmdspec.Any(s) || !assemble.CodeOf(s).IsZero()
}

// pointsWithCode returns the IDs of the points that have custom code.
func (p *Plan) pointsWithCode() (ids []string) {
	for _, point := range p.Points {
		if point.hasUserCode() {
			ids = append(ids, point.ID)
		}
	}
	return ids
}

// decideReuse returns what becomes of the stored runs and, if the sweep starts over, why.
// samePlan says that the last sweep in the folder had this plan.
func (s *Sweep) decideReuse(h history, samePlan bool) (t transition, why string, err error) {
	t.WithCode = s.Plan.pointsWithCode()
	if len(t.WithCode) == 0 {
		return t, "", nil
	}
	stored := s.Plan.collect(h.runs, s.Shard)
	resumes := samePlan && stored.Missing > 0
	if !resumes && !s.Reuse {
		t.Restart = true
		t.Suspend = true
		return t, "your code may have changed; if it hasn't, --reuse saves time", nil
	}
	why, err = s.sampleChange(stored)
	if s.Reuse && why == "" && err == nil { // the newer runs can't vouch for the suspended ones
		why, err = s.sampleChange(s.Plan.collect(h.suspended, s.Shard))
		t.Restore = why == "" && !s.stopped()
	}
	t.Restart = why != ""
	return t, why, err
}

// announceRepeats says which stored runs will be repeated, while the user can still prevent it.
func (s *Sweep) announceRepeats(h history, superseded int) {
	if s.Notice == nil {
		return
	}
	if n := len(h.suspended); n > 0 && !s.Reuse {
		s.Notice(fmt.Sprintf("this sweep replaces %s, because your code may have changed; if it hasn't, interrupt it and add --reuse",
			human.Plural(int64(n), "stored run", "stored runs")))
	}
	if superseded > 0 {
		s.Notice(supersededNote(superseded))
	}
}

// retireSuspended records that a finished sweep has replaced the suspended runs.
func (s *Sweep) retireSuspended() error {
	if s.err != nil || s.stopped() || !slices.ContainsFunc(s.Plan.Points, Point.hasUserCode) {
		return nil
	}
	return s.journal.write(journalHead{s.Plan.release, s.Plan.recorded, transition{Retire: true}})
}

// sampleChange repeats a sample of the stored runs, and describes the first that differs, if any.
func (s *Sweep) sampleChange(stored *Results) (string, error) {
	// Points may have different programs, and a fix may change only the runs that failed.
	type sample struct{ programs, verdict string }
	repeated := map[sample]bool{}
	for i, at := range stored.Points {
		point := &s.Plan.Points[i]
		if !point.hasUserCode() {
			continue
		}
		programs, err := assemble.Programs(point.scenario)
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
	if r.whyRestarted != "" && r.Reused < r.stored {
		note += ", because " + r.whyRestarted
	}
	return note
}
