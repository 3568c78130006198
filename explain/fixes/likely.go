package fixes

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// Undos returns a repair for each --set of the scenario, which restores the value that it replaced.
func Undos(s *schema.Scenario) (all []Repair) {
	for _, k := range edit.Settings(s) {
		set, overridden := s.Origin().Set[k.Key]
		switch {
		case !overridden || k.Key == "seed": // another seed would only be luckier
		case choosesTarget(k.Key): // so would another place for a fault
		case set.Replaced() != nil && s.Origin().Exec.Recorded:
			// The sender's value was never checked. As an override, it could name any local file.
		case set.Replaced() != nil:
			undo := override(k.Key, set.Replaced())
			undo.restores = true
			all = append(all, Repair{undo})
		default:
			all = append(all, unset(s, k.Key)...)
		}
	}
	return all
}

func choosesTarget(key string) bool {
	return isUnder(key, "fault") && isUnder(fieldOf(key), "nodes", "links", "groups", "mode")
}

// override returns the change that --set makes. It leaves a scenario alone that would become invalid.
func override(key string, value any) Change {
	text := inline(value)
	return Change{Kind: Setting, Name: key, Value: text, Apply: func(s *schema.Scenario) {
		if changed, err := load.With(s, scenarios.WithSet(key+"="+text)); err == nil {
			*s = *changed
		}
	}}
}

// unset returns the repair that resets a key, unless it has its default.
func unset(s *schema.Scenario, key string) []Repair {
	others := func(c Change) bool { return c.Kind != Setting || c.Name != key }
	return slices.Collect(slices.Chunk(slices.DeleteFunc(removals(s), others), 1))
}
