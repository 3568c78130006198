package recovery

import (
	"fmt"
	"slices"

	"meshsim/internal/results/warnname"
	"meshsim/internal/validate"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// Undelivered is the warning about losses that no expectation checks. A run knows neither the other stages nor
// which faults were generated, so this file decides whether the warning counts in a campaign.
const Undelivered = "undelivered"

// Runs are the results of one schedule of faults.
type Runs struct {
	Scenario *scenarios.Scenario // with the generated faults
	During   *scenarios.Result   // nil after a panic
	After    *scenarios.Result   // likewise, or if there was no extra time
	Lossy    bool                // the schedule has so many outages that any mesh loses messages during them
}

// JudgeLosses leaves the warning Undelivered in just those results in which it counts. It returns the names
// of the unchecked flows that lost messages, if the runs can't tell whether they recovered.
func (p *Plan) JudgeLosses(r Runs) (unjudged []string, err error) {
	if r.During == nil {
		return nil, nil
	}
	isChecked := p.HasControl() && checksLosses(p.scenario)
	isJudgedLater := r.After != nil && doubtAboutWorkload(p.scenario, "traffic.sent") == ""
	if r.Lossy || isChecked || isJudgedLater {
		dropWarnings(r.During, isUndelivered)
	}
	switch {
	case r.After != nil && r.After.Verdict != scenarios.Failed:
		return p.judgeLastingLosses(r)
	case p.HasControl() && !p.HasExtraTime() && r.During.Verdict != scenarios.Failed && !warnsOfLosses(r.During):
		flows, err := p.lossyFlows(r.Scenario, r.During)
		return uncheckedNames(flows), err
	}
	return nil, nil
}

// judgeLastingLosses is JudgeLosses for the extra time.
func (p *Plan) judgeLastingLosses(r Runs) (unjudged []string, err error) {
	flows, err := p.lossyFlows(r.Scenario, r.After)
	if err != nil {
		return nil, err
	}
	// The run's warning is about all flows together. It may be due to a flow that the other stage checks, or
	// to the permanent crash that ends a rolling run.
	needsProof := r.Lossy || checksLosses(p.Scenario(DuringFaults, p.scenario))
	isProven := slices.ContainsFunc(flows, func(f flow) bool { return !f.checked && f.fallsShort() })
	if len(flows) == 0 || needsProof && !isProven {
		dropWarnings(r.After, isUndelivered)
	}
	if warnsOfLosses(r.After) {
		return nil, nil
	}
	for _, f := range flows { // a small flow vanishes in the run's total
		if !f.checked && f.isDead() {
			p.warnOfDeadFlow(r.After, f)
			return nil, nil
		}
	}
	return uncheckedNames(slices.DeleteFunc(flows, func(f flow) bool { return f.delivered > 0 })), nil
}

func (p *Plan) warnOfDeadFlow(r *scenarios.Result, f flow) {
	w := run.Warning{Kind: Undelivered, Text: fmt.Sprintf(
		"after the faults, %d of %d messages of the traffic %q were not delivered, and no expectation checks that; "+
			"add one on its availability", f.due-f.delivered, f.due, f.name)}
	allowed := warnname.Allows(p.scenario.AllowWarnings, Undelivered)
	r.AllWarnings = append(r.AllWarnings, run.Notice{Warning: w, Allowed: allowed})
	if !allowed {
		r.KeyedWarnings = append(r.KeyedWarnings, w)
	}
}

// checksLosses reports whether any expectation counts deliveries.
func checksLosses(s *scenarios.Scenario) bool {
	return validate.IsAnswered((*schema.Scenario)(s), Undelivered)
}

// ExposesLosses reports whether a shrunk scenario may get the warning only because it kept the original's faults,
// but not the expectation that checked their losses. The original may be such a scenario itself.
func ExposesLosses(shrunk, original *scenarios.Scenario) bool {
	isInherited := original.Record != nil && slices.Contains(original.Record.NewWarnings, Undelivered)
	return (isInherited || checksLosses(original)) && !checksLosses(shrunk) && len(shrunk.Faults) > 0
}

func isUndelivered(w run.Warning) bool { return w.Kind == Undelivered }

func warnsOfLosses(r *scenarios.Result) bool {
	return slices.ContainsFunc(r.AllWarnings, func(n run.Notice) bool { return isUndelivered(n.Warning) })
}
