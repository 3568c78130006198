package cli

import (
	"slices"

	"meshsim/internal/results/tally"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
)

// takeImpossible removes the warnings about the kinds of faults that only --faults names, and returns them.
// With several scenarios, such a kind is a mistake only if none of them can get it.
func (f *fuzzFlags) takeImpossible(c *campaign.Campaign, r *campaign.Report) (taken tally.Warnings) {
	if !f.several {
		return nil
	}
	for _, kind := range c.FaultKinds {
		if own := c.Scenario.Fuzz; own != nil && slices.Contains(own.Kinds, kind) {
			continue
		}
		isAboutKind := ofKind("impossible_fault:" + kind)
		if i := slices.IndexFunc(r.AllWarnings, isAboutKind); i >= 0 && !r.AllWarnings[i].Allowed {
			taken = append(taken, r.AllWarnings[i])
			r.AllWarnings, r.Warnings = slices.Delete(r.AllWarnings, i, i+1), slices.DeleteFunc(r.Warnings, isAboutKind)
		}
	}
	return taken
}

// noteImpossible prints the warnings that takeImpossible has removed as notes.
func (a *app) noteImpossible(o *fileOutcome) {
	for _, w := range o.impossible {
		if !a.quiet {
			a.printer().Row("note", "%s", w.Text)
		}
	}
}

// restoreImpossible gives the outcomes back their warnings about the kinds that no scenario can get.
func (a *app) restoreImpossible(all []*fileOutcome) {
	for _, o := range all {
		for _, w := range o.impossible {
			mayGetKind := func(other *fileOutcome) bool {
				isAboutKind := func(n run.Notice) bool { return n.Kind == w.Kind }
				hasFinished := other.document != nil
				return hasFinished && !slices.ContainsFunc(other.impossible, ofKind(w.Kind)) && !slices.ContainsFunc(other.warnings, isAboutKind)
			}
			if slices.ContainsFunc(all, mayGetKind) {
				continue
			}
			o.warnings.addCounted(tally.Warnings{w})
			if d, ok := o.document.(fuzzDocument); ok {
				d.AllWarnings.Merge(w)
				d.Warnings.Merge(w)
			}
			if !a.json && !a.quiet {
				a.stderrLine("%s: %s", o.file, tally.Named(w.Notice).Problem())
			}
		}
	}
}

func ofKind(kind string) func(tally.Warning) bool {
	return func(w tally.Warning) bool { return w.Kind == kind }
}
