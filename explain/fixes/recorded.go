package fixes

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// recall returns the recorded fix, with the triggers that the scenario still has. It returns nothing if
// there is no record, or if the fix no longer works.
func (c *Search) recall() Findings {
	if c.Recorded == nil {
		return Findings{}
	}
	if len(c.Recorded.Changes) == 0 {
		return Findings{Trials: c.triggers()}
	}
	stored := c.Recorded
	fix := Trial{Evidence: Evidence{
		Seeds:         int(stored.Seeds),
		FailedWithout: int(stored.FailedWithout),
		FailedWith:    int(stored.FailedWith),
		Unverified:    stored.Unverified,
	}}
	apply := applyRecorded(c.Recorded.Set)
	for _, change := range c.Recorded.Changes {
		fix.Repair = append(fix.Repair, Change{Kind: change.Kind, Name: change.Name, Old: change.Old, Value: change.New, Apply: apply})
	}
	fix.Outcome = c.spend(c.Run(fix.Of(c.Scenario)))
	if !fix.Passed() {
		return Findings{}
	}
	if c.Recorded.HasTrigger {
		if triggers := c.triggers(); triggers != nil {
			return Findings{Trials: triggers, Fix: &fix}
		}
	}
	return Findings{Trials: []Trial{fix}}
}

// triggers tries to remove each fault, adversary and action.
func (c *Search) triggers() []Trial {
	parts := slices.DeleteFunc(removals(c.Scenario), func(part Change) bool { return part.inert || !part.isTrigger() })
	if passed := c.confirm(slices.Collect(slices.Chunk(parts, 1))...); passed != nil {
		return newFindings(passed, nil).Trials
	}
	return c.allFaults()
}

// applyRecorded applies overrides from a failure file. They aren't the user's, so they may name no further file or program.
func applyRecorded(set []string) func(*schema.Scenario) {
	var keys []string
	for _, text := range set {
		key, _, _ := strings.Cut(text, "=")
		keys = append(keys, strings.TrimSpace(key))
	}
	return func(s *schema.Scenario) {
		received, err := load.With(s) // it has an origin of its own
		if err != nil {
			return
		}
		received.Origin().RecordedVary = keys
		changed, err := load.With(received, scenarios.WithSet(set...))
		if err != nil {
			return
		}
		before, _ := assemble.Programs(s)
		if after, err := assemble.Programs(changed); err == nil && reflect.DeepEqual(before, after) {
			*s = *changed
		}
	}
}
