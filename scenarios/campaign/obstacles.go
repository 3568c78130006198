package campaign

import (
	"fmt"
	"maps"
	"slices"

	"meshsim/internal/effective"
	"meshsim/internal/results/tally"
	"meshsim/internal/results/warnname"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

const impossibleFault = "impossible_fault"

// obstacles says for each kind of fault why a seed can't have it. It is nil if the seed never came to generate faults.
type obstacles map[string]string

func (h *faultSearch) findObstacles() obstacles {
	found := obstacles{}
	for _, kind := range effective.NamedFaultKinds((*schema.Scenario)(h.Scenario), h.FaultKinds) {
		members, _ := schema.FuzzKinds([]string{kind}) // the campaign has checked it
		for _, member := range members {
			if why := h.generator.Obstacle(member); why != "" {
				found[member] = why
			}
		}
	}
	return found
}

// intersect keeps the kinds that another seed can't have either, since random meshes differ.
func (all *obstacles) intersect(seed obstacles) {
	if *all == nil {
		*all = maps.Clone(seed)
		return
	}
	for kind, why := range *all {
		if other, isImpossible := seed[kind]; isImpossible {
			(*all)[kind] = min(why, other) // the same in any order of seeds
		} else if seed != nil {
			delete(*all, kind)
		}
	}
}

// warnOfImpossibleFaults adds a warning for each named kind that no seed could have. A group needs only one of its kinds.
func (c *Campaign) warnOfImpossibleFaults(r *Report) {
	for _, kind := range effective.NamedFaultKinds((*schema.Scenario)(c.Scenario), c.FaultKinds) {
		members, _ := schema.FuzzKinds([]string{kind})
		isPossible := func(member string) bool { return r.Faults.obstacles[member] == "" || r.Faults.Injected[member] > 0 }
		if !slices.ContainsFunc(members, isPossible) {
			r.Faults.Impossible = append(r.Faults.Impossible, members...)
			c.warn(r, impossibleFault+":"+kind, fmt.Sprintf("no run can test the kind %s: %s", kind, r.Faults.obstacles[members[0]]))
		}
	}
}

// warn adds a warning about all runs with generated faults.
func (c *Campaign) warn(r *Report, kind, text string) {
	allowed := warnname.Allows(c.Scenario.AllowWarnings, kind)
	notice := run.Notice{Warning: run.Warning{Kind: kind, Text: text}, Allowed: allowed}
	w := tally.Warning{Notice: notice, Runs: max(r.Faults.Runs, r.Runs), Seed: r.Seed + uint64(c.Shard.Index)}
	if r.AllWarnings.Merge(w); !allowed {
		r.Warnings.Merge(w)
	}
}
