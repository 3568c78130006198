package fixes

import (
	"cmp"
	"reflect"
	"slices"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
)

// WrittenValues returns the keys that a scenario sets, with their values.
func WrittenValues(s *schema.Scenario) map[string]string {
	values := map[string]string{}
	for _, k := range edit.Settings(s) {
		if v := reflect.Indirect(k.Value); v.IsValid() && !k.IsDefault() {
			values[k.Key] = schema.FormatValue(v)
		}
	}
	return values
}

// OwnReset returns a fix that resets what the user wrote, or nil. One mistake may hide another, so it
// also resets all settings together. Unless a trial in found already corrects a value of the
// user's, it then resets the odd links with them. Links are never reset alone: badLinks finds their values.
// triedEach says that the search for those trials has tried every single reset.
func (c *Search) OwnReset(found []Trial, triedEach bool) *Trial {
	settings, links := c.ownParts(Setting), c.ownParts(Link)
	var repairs []Repair
	for _, part := range settings {
		hasPassed := slices.ContainsFunc(found, func(t Trial) bool { return t.Touches(part) })
		if hasPassed || !triedEach {
			repairs = append(repairs, Repair{part})
		}
	}
	if len(settings) > 1 {
		repairs = append(repairs, settings)
	}
	if len(settings) > 0 && len(links) > 0 && !c.hasOwnFix(found) {
		repairs = append(repairs, slices.Concat(settings, links))
	}
	if passed := c.firstHelpful(repairs); passed != nil && c.isFix(passed[0]) {
		return &passed[0]
	}
	return nil
}

// ownParts returns the resets of one kind that correct what the user wrote.
func (c *Search) ownParts(kind string) Repair {
	return slices.DeleteFunc(removals(c.Scenario), func(part Change) bool {
		return part.Kind != kind || !c.isOwnValue(Repair{part}) || !c.isRealistic(Repair{part})
	})
}

// hasOwnFix reports whether one of the trials is a fix that corrects what the user wrote.
func (c *Search) hasOwnFix(found []Trial) bool {
	for i, t := range found {
		if c.isOwnValue(t.Repair) && c.isFix(t) && c.mayReport(&found[i]) {
			return true
		}
	}
	return false
}

// OwnNumber returns a fix that scales a number that the user wrote, or nil. It goes much further than derivedFix,
// since a wrong unit is a common mistake. Only a campaign has the time for that.
func (c *Search) OwnNumber() *Trial {
	if !c.inFaultCampaign() {
		return nil
	}
	defer c.reserveHalf()()
	for _, factor := range []float64{1. / 4, 4, 1. / 60, 60} {
		for _, k := range Settings(c.Scenario) {
			v, ok := k.Scaled(factor)
			if !ok || k.IsDefault() {
				continue
			}
			if t := c.vary(k, v, c.isOwnValue); c.isFix(t) && c.weigh(&t) {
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
		isOtherReset := isReset(*advice) && isReset(t) && !advice.Touches(t.Repair[0])
		isNew := len(keys) < 2 && !slices.Contains(keys, t.Repair[0].Name)
		if !isNew || !isOtherReset {
			continue
		}
		if c.isFix(t) && c.rankOf(t.Repair) <= c.rankOf(advice.Repair) && c.mayReport(&t) {
			keys = append(keys, t.Repair[0].Name)
		}
	}
	return keys
}
