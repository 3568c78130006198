package recovery

import (
	"fmt"
	"slices"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/verdict/outage"
)

// Undelivered is the warning about losses that no expectation checks. A run knows neither the other stages nor
// which faults were generated, so this file decides whether the warning counts in a campaign.
const Undelivered = "undelivered"

// Runs are the results of one schedule of faults.
type Runs struct {
	Scenario *schema.Scenario  // with the generated faults
	During   *scenarios.Result // nil after a panic
	After    *scenarios.Result // likewise, or if there was no extra time
	Lossy    bool              // the schedule has so many outages that any mesh loses messages during them
}

// JudgeLosses leaves the warning Undelivered in just those results in which it counts. It returns the names
// of the unchecked flows that lost messages, if the runs can't tell whether they recovered.
func (p *Plan) JudgeLosses(r Runs) (unjudged []string, err error) {
	if unjudged, err = p.judgeLosses(r); len(unjudged) == 0 {
		return nil, err
	}
	timed := effective.OutageUses(p.scenario)
	return slices.DeleteFunc(unjudged, func(flow string) bool { return outage.Covers(timed, flow) }), err
}

// judgeLosses is JudgeLosses, except that it ignores limits on outages. These show that a flow recovers, but accept steady loss.
func (p *Plan) judgeLosses(r Runs) (unjudged []string, err error) {
	if r.During == nil {
		return nil, nil
	}
	isChecked := p.HasControl() && checksLosses(p.scenario)
	isJudgedLater := r.After != nil && doubtAboutWorkload(p.scenario, "traffic.sent") == "" &&
		!countsCarriedBatch(p.scenario, "traffic.delivered")
	if r.Lossy || isChecked || isJudgedLater {
		r.During.AllWarnings = slices.DeleteFunc(r.During.AllWarnings, isUndelivered)
	}
	if !p.HasControl() || r.During.Verdict == scenarios.Failed {
		return nil, nil
	}
	if !p.HasExtraTime() {
		return p.unreportedDuringFaults(r)
	}
	if r.After == nil || r.After.Verdict == scenarios.Failed {
		return nil, nil
	}
	unjudged, err = p.judgeLastingLosses(r)
	if err != nil || !slices.ContainsFunc(r.Scenario.Faults, isPermanent) {
		return unjudged, err
	}
	earlier, err := p.unreportedDuringFaults(r)
	for _, name := range earlier {
		if later := r.After.Metrics.Traffic.Flows[name]; later.Due == later.Undecided { // no message to judge
			unjudged = append(unjudged, name)
		}
	}
	return unjudged, err
}

func isPermanent(f schema.Fault) bool {
	switch f.Kind.(type) {
	case schema.NodeCrash, schema.LinkDown, schema.Partition:
		return f.Until == 0
	}
	return false
}

// unreportedDuringFaults names the flows that were lossy during the faults, unless that run warns of losses.
func (p *Plan) unreportedDuringFaults(r Runs) ([]string, error) {
	if warnsOfLosses(r.During) {
		return nil, nil
	}
	flows, err := p.lossyFlows(r.Scenario, r.During)
	return namesOf(flows), err
}

// judgeLastingLosses is JudgeLosses for the extra time.
func (p *Plan) judgeLastingLosses(r Runs) (unjudged []string, err error) {
	flows, err := p.lossyFlows(r.Scenario, r.After)
	if err != nil {
		return nil, err
	}
	// The run's warning may be due to losses that the other stage checks, or to crashed ends.
	if !slices.ContainsFunc(flows, flow.fallsShort) {
		r.After.AllWarnings = slices.DeleteFunc(r.After.AllWarnings, isUndelivered)
	}
	if warnsOfLosses(r.After) {
		return nil, nil
	}
	if i := slices.IndexFunc(flows, flow.isDead); i >= 0 { // a small flow vanishes in the run's total
		p.warnOfDeadFlow(r.After, flows[i])
		return nil, nil
	}
	return namesOf(flows), nil
}

func (p *Plan) warnOfDeadFlow(r *scenarios.Result, f flow) {
	w := run.Notice{Kind: Undelivered, Text: fmt.Sprintf(
		"after the faults, %d of %d messages of the traffic %q were not delivered, and no expectation checks that; "+
			"add one on its availability", f.due-f.delivered, f.due, f.name)}
	w.Allowed = warnname.Allows(p.scenario.AllowWarnings, Undelivered)
	r.AllWarnings = append(r.AllWarnings, w)
}

// checksLosses reports whether any expectation counts deliveries.
func checksLosses(s *schema.Scenario) bool {
	return validate.IsAnswered(s, Undelivered)
}

// ExposesLosses reports whether a shrunk scenario may get the warning only because it kept the original's faults,
// but not the expectation that checked their losses. The original may be such a scenario itself.
func ExposesLosses(shrunk, original *schema.Scenario) bool {
	isInherited := original.Record != nil && slices.Contains(original.Record.NewWarnings, Undelivered)
	return (isInherited || checksLosses(original)) && !checksLosses(shrunk) && len(shrunk.Faults) > 0
}

func isUndelivered(w run.Notice) bool { return w.Kind == Undelivered }

func warnsOfLosses(r *scenarios.Result) bool {
	return slices.ContainsFunc(r.AllWarnings, isUndelivered)
}
