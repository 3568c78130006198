package control

import (
	"cmp"
	"reflect"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// WrittenValues returns the keys that a scenario sets, with their values.
func WrittenValues(s *scenarios.Scenario) map[string]string {
	values := map[string]string{}
	for _, k := range edit.Settings((*schema.Scenario)(s)) {
		if v := reflect.Indirect(k.Value); v.IsValid() && !k.IsDefault() {
			values[k.Key] = schema.FormatValue(v)
		}
	}
	return values
}

func isOfOneNode(c Change) bool { return c.Kind == Setting && isUnder(c.Name, "node") }

// preferOwnValues replaces a fix that brings in new keys, or another strategy, by a repair of a value that the
// user wrote for one node or flow. Under generated faults, that includes a link: the faults are the trigger.
func (c *Search) preferOwnValues(found Findings) Findings {
	written := WrittenValues(c.Scenario)
	isInvented := func(change Change) bool { return written[change.Name] == "" || change.Name == strategyKey }
	if found.Fix != nil && !slices.ContainsFunc(found.Fix.Repair, isInvented) {
		return found
	}
	i := slices.IndexFunc(found.Trials, func(t Trial) bool {
		first := t.Repair[0]
		isBadLink := c.Redraw != nil && first.Kind == Link && first.Name != AllLinks
		isOwnKey := (isOfOneNode(first) || isWorkload(first.Name)) && !isInvented(first)
		return (isBadLink || isOwnKey) && t.IsAdvice() && c.isFix(t)
	})
	if i == 0 {
		found.Fix = nil
	} else if i > 0 && !found.Trials[0].IsAdvice() {
		found.Fix = &found.Trials[i]
	}
	return found
}

// OwnNumber returns a fix that scales a number that the user wrote, or nil. It goes much further than derivedFix,
// since a wrong unit is a common mistake. Only a campaign has the time for that.
func (c *Search) OwnNumber() *Trial {
	if c.Redraw == nil {
		return nil
	}
	defer c.reserveHalf()()
	isAllowed := func(r Repair) bool { return c.isAdvisable(r) || fieldOf(r[0].Name) == "queue" } // unlike a faster link, that is a setting
	for _, factor := range []float64{1. / 4, 4, 1. / 60, 60} {
		for _, k := range Settings(c.Scenario) {
			v, ok := k.Scaled(factor)
			if !ok || k.IsDefault() {
				continue
			}
			if t := c.vary(k, v, isAllowed); c.isFix(t) && c.weigh(&t) {
				return &t
			}
		}
	}
	return nil
}

// Alternatives returns up to two other keys whose reset passes, if the advice is such a reset.
func (c *Search) Alternatives(f Findings) (keys []string) {
	isReset := func(t Trial) bool {
		return t.IsAdvice() && len(t.Repair) == 1 && t.Repair[0].Kind == Setting && t.Repair[0].Value == ""
	}
	advice := cmp.Or(f.Fix, &f.Trials[0])
	for _, t := range f.Trials[1:] {
		isOtherFix := isReset(t) && c.isFix(t) && !isSwitch(t.Repair[0].Name) && !advice.Touches(t.Repair[0])
		if len(keys) < 2 && isReset(*advice) && isOtherFix {
			keys = append(keys, t.Repair[0].Name)
		}
	}
	return keys
}
