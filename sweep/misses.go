package sweep

import (
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
)

// markMisses makes the passing runs of a setting vacuous if its timed faults hit in none of them. Another setting may
// route its traffic elsewhere, so its hits prove nothing here. A shard can't tell, and neither can an unfinished setting.
func (r *Results) markMisses() {
	if r.isShard {
		return
	}
	for _, points := range r.groupByAllButFaults() {
		var activity tally.Activity
		isComplete := true
		for _, p := range points {
			p.addActivity(&activity)
			isComplete = isComplete && !p.lacksRuns
		}
		idle := activity.Idle()
		if i := slices.IndexFunc(idle, run.IsMiss); i >= 0 && isComplete {
			for _, p := range points {
				p.markVacuous(idle[i])
			}
		}
	}
}

// groupByAllButFaults groups the points that differ only in their faults and failures.
func (r *Results) groupByAllButFaults() map[string][]*PointRuns {
	groups := map[string][]*PointRuns{}
	for i := range r.Points {
		var setting []any
		for k, key := range r.Plan.Keys {
			table, _, _ := strings.Cut(strings.ReplaceAll(key, "[", "."), ".")
			if !slices.Contains([]string{"fault", "each_failure", failureKey}, table) {
				setting = append(setting, r.Points[i].Values[k])
			}
		}
		id := schema.FormatRaw(setting)
		groups[id] = append(groups[id], &r.Points[i])
	}
	return groups
}

// markVacuous replaces the passing runs with copies, since the journal keeps the verdicts of their checks.
func (p *PointRuns) markVacuous(miss run.Untested) {
	for i, stored := range p.Runs {
		if stored.Verdict == scenarios.Passed {
			marked := *stored
			marked.Verdict = scenarios.Vacuous
			marked.gap = tally.Gap{Check: miss.What, Note: miss.Advice(), Unexercised: true}
			marked.unmet = []string{miss.What}
			p.Runs[i] = &marked
			p.isMissed = true
		}
	}
}
