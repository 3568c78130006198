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

// lowerHopLimits returns a trial's repair with each hop limit between the scenario's and its own, and the index of the
// likeliest threshold. Unlike most settings, this one has a threshold that the user needs to know.
func (c *Search) lowerHopLimits(t Trial) (steps []Repair, likeliest int) {
	i := slices.IndexFunc(t.Repair, func(change Change) bool { return change.Name == hopLimitKey })
	if i < 0 {
		i = slices.IndexFunc(t.Repair, setsHopLimit)
	}
	if i < 0 {
		return nil, 0
	}
	change := t.Repair[i]
	own, raised := c.originalValues().amount(change.Name), valuesOf(c.repaired(t.Repair)).amount(change.Name)
	if own == 0 {
		return nil, 0
	}
	for limit := own + 1; limit < raised; limit++ {
		step := slices.Clone(t.Repair)
		step[i] = change.with(c.setTo(change.Name, reflect.ValueOf(limit))[0])
		steps = append(steps, step)
	}
	longest := max(t.MaxHops, c.Original.NeededHops) // of the deliveries and routes
	return steps, int(longest - own - 1)
}
