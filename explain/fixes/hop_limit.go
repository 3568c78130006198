package fixes

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

const hopLimitKey = "routing.max_hops"

// lacksHops reports whether a higher hop limit may help.
func (c *Search) lacksHops() bool {
	return c.Original.OutOfHops && !validate.FloodHasEnoughHops(c.Scenario)
}

// moreHops returns a hop limit well above the scenario's and the default.
func moreHops(s *schema.Scenario) int64 {
	const defaultHops = 8
	return min(4*max(effective.MaxHops(s), defaultHops), 255)
}

func setsHopLimit(change Change) bool {
	return change.Kind == Setting && strings.HasSuffix(change.Name, ".max_hops") && !isUnder(change.Name, paramsKey)
}

// lowerHopLimit replaces a passing trial that raises a hop limit by one with the lowest limit that passes, on other
// seeds too. It reports whether it did. Unlike most settings, this one has a threshold that the user needs to know.
func (c *Search) lowerHopLimit(t *Trial) bool {
	i := slices.IndexFunc(t.Repair, func(change Change) bool { return change.Name == hopLimitKey })
	if i < 0 {
		i = slices.IndexFunc(t.Repair, setsHopLimit)
	}
	if i < 0 || !t.IsAdvice() || !c.isDeployable(t.Repair) {
		return false
	}
	own, hasOwn := c.originalValues().byKey[t.Repair[i].Name]
	raised, isSet := valuesOf(c.repaired(t.Repair)).byKey[t.Repair[i].Name]
	if !hasOwn || !isSet || amountOf(own.Value) == 0 {
		return false
	}
	s := hopSearch{Search: c, extreme: *t, change: i, passing: amountOf(raised.Value)}

	// Other seeds are costly, so they join the bisection only if they refute this seed's limit.
	lowest, limit := s.bisect(amountOf(own.Value), func(*Trial) bool { return true })
	if lowest != nil && !c.weighAsAdvice(lowest) {
		lowest, _ = s.bisect(limit, c.weighAsAdvice)
	}
	skipped := t.SkippedSteps || s.skipped
	if lowest != nil {
		*t = *lowest
	}
	t.SkippedSteps = skipped
	return lowest != nil
}

// hopSearch varies the hop limit of one trial.
type hopSearch struct {
	*Search
	extreme Trial
	change  int   // the index of the hop limit in extreme.Repair
	passing int64 // its value
	skipped bool  // the budget has ended a bisection
}

// bisect returns the lowest limit above a failing one that passes and holds. The trial is nil if that is the extreme's.
func (s *hopSearch) bisect(failing int64, holds func(*Trial) bool) (lowest *Trial, limit int64) {
	longest := max(s.extreme.MaxHops, s.Original.NeededHops) // that delivery or route is usually the threshold
	guesses := []int64{longest, longest - 1}
	for limit = s.passing; failing+1 < limit; {
		next := (failing + limit) / 2
		if i := slices.IndexFunc(guesses, func(guess int64) bool { return failing < guess && guess < limit }); i >= 0 {
			next = guesses[i]
		}
		t, wasRun := s.runWith(next)
		switch {
		case !wasRun:
			s.skipped = true
			return lowest, limit
		case t.Passed() && t.Unmet <= s.extreme.Unmet && s.isUsableStep(t) && holds(&t):
			lowest, limit = &t, next
		default:
			failing = next
		}
	}
	return lowest, limit
}

func (s *hopSearch) runWith(limit int64) (t Trial, wasRun bool) {
	old := s.extreme.Repair[s.change]
	t = Trial{Repair: slices.Clone(s.extreme.Repair)}
	t.Repair[s.change] = old.with(s.setTo(old.Name, reflect.ValueOf(limit))[0])
	t.Outcome, wasRun = s.runMilder(t.Repair)
	return t, wasRun
}
