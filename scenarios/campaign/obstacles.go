package campaign

import (
	"maps"
	"slices"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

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

// findImpossibleFaults finds the named kinds that no seed could have. A group needs only one of its kinds.
func (c *Campaign) findImpossibleFaults(r *Report) {
	for _, kind := range effective.NamedFaultKinds(c.scenario(), c.FaultKinds) {
		members, _ := schema.FuzzKinds([]string{kind})
		isPossible := func(member string) bool { return r.Faults.obstacles[member] == "" || r.Faults.Injected[member] > 0 }
		if slices.ContainsFunc(members, isPossible) {
			continue
		}
		r.Faults.Impossible = append(r.Faults.Impossible, members...)
		c.addUntested(r, run.Untested{
			Name: warnname.ImpossibleFault(kind), What: "no run can test the kind " + kind,
			Why: r.Faults.obstacles[members[0]] + "; remove the kind, or change the scenario",
		})
	}
}
