package fixes

import (
	"slices"

	"meshsim/scenarios/validate"
)

// addDependents extends a passing trial by resets of the keys that it leaves unread. If the user kept them, they would
// make the repaired scenario vacuous. They are innocent, so a limit is raised rather than lifted if that spares them.
func (c *Search) addDependents(t *Trial) {
	if !t.changesSetting() {
		return
	}
	unread := validate.UnreadKeys(t.Of(c.Scenario))
	unread = slices.DeleteFunc(unread, func(key string) bool { return slices.Contains(c.unreadKeys(), key) })
	if len(unread) == 0 {
		return
	}
	resets := slices.DeleteFunc(removals(c.Scenario), func(part Change) bool {
		return part.Kind != Setting || !slices.Contains(unread, part.Name) || t.Touches(part)
	})
	helps := func(step *Trial) bool { return c.helps(*step) }
	if len(resets) > 0 && c.liftsLimit(t.Repair) && c.takeSmallestStep(t, c.milderRepairs(t.Repair), helps) {
		return
	}
	t.Repair = slices.Concat(t.Repair, resets)
}

func (c Change) isReset() bool { return c.Kind == Setting && (c.Value == "" || c.restores) }
