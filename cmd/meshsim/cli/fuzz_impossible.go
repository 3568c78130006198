package cli

import (
	"slices"

	"meshsim/cmd/meshsim/cli/internal/cireport"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// impossibleKind is a kind of fault that only --faults names, and that one of several scenarios can't get.
type impossibleKind struct {
	kind string
	run.Untested
}

// takeImpossible moves those kinds out of a report. They make the command vacuous only if no scenario can get them.
func (f *fuzzFlags) takeImpossible(c *campaign.Campaign, r *campaign.Report) (taken []impossibleKind) {
	if !f.several {
		return nil
	}
	for _, kind := range c.FaultKinds {
		if own := c.Scenario.Fuzz; own != nil && slices.Contains(own.Kinds, kind) {
			continue
		}
		if i := slices.IndexFunc(r.Untested, func(u run.Untested) bool { return u.Name == warnname.ImpossibleFault(kind) }); i >= 0 {
			taken = append(taken, impossibleKind{kind, r.Untested[i]})
			r.Untested = slices.Delete(r.Untested, i, i+1)
		}
	}
	return taken
}

func (k impossibleKind) note() string { return k.What + ": " + k.Why }

// noteImpossible prints the kinds that takeImpossible has taken as notes.
func (a *app) noteImpossible(o *fileOutcome) {
	for _, k := range o.impossible {
		if !a.quiet {
			a.printer().Row("note", "%s", k.note())
		}
	}
}

// judgeImpossible makes the outcomes vacuous that wait for a kind that no scenario can get.
func judgeImpossible(all []*fileOutcome) {
	for _, o := range all {
		for _, k := range o.impossible {
			if !slices.ContainsFunc(all, k.isPossibleIn) {
				o.addImpossible(k.Untested)
			}
		}
	}
}

func (k impossibleKind) isPossibleIn(o *fileOutcome) bool {
	d, hasFinished := o.document.(fuzzDocument)
	if !hasFinished || d.Faults == nil {
		return false
	}
	members, _ := schema.FuzzKinds([]string{k.kind}) // the campaign has checked it
	return slices.ContainsFunc(members, func(member string) bool { return !slices.Contains(d.Faults.Impossible, member) })
}

func (o *fileOutcome) addImpossible(u run.Untested) {
	d, hasFinished := o.document.(fuzzDocument)
	if !hasFinished || d.Interrupted {
		return
	}
	d.Untested = append(d.Untested, u)
	d.Verdict = scenarios.Vacuous
	d.OK = false
	o.document = d
	o.status = exitVacuous
	o.note = d.Vacuity()
	problem := &cireport.Problem{Type: scenarios.Vacuous, Message: u.String(), Text: u.String()}
	o.cases = append(o.cases, cireport.Case{Name: "each kind of fault is tested", Failure: problem})
}
