package fixes

import (
	"time"

	"meshsim/scenarios/schema"
)

const paramsKey = "node_defaults.params"

// paramFix returns a fix that scales one parameter of the custom nodes, or nil. It applies only to lost messages,
// since tuning would merely hide other bugs.
func (c *Search) paramFix() *Trial {
	if !c.Original.ByLoss() {
		return nil
	}
	params := c.Scenario.NodeDefaults.Params
	var repairs []Repair
	for _, factor := range []float64{4, 1. / 4, 16, 1. / 16} {
		for _, key := range schema.SortedKeys(params) {
			if value, ok := scaledParam(params[key], factor); ok {
				repairs = append(repairs, Repair{override(schema.JoinKey(paramsKey, key), value)})
			}
		}
	}
	if passed := c.firstHelpful(repairs); passed != nil && c.isFix(passed[0]) {
		return &passed[0]
	}
	return nil
}

// paramSteps returns the doublings or halvings of a parameter that come before the value of a change.
func paramSteps(change Change, own any) []Change {
	for _, step := range []float64{2, 1. / 2} {
		var steps []Change
		for factor := step; len(steps) < maxSteps; factor *= step {
			value, ok := scaledParam(own, factor)
			if !ok {
				break
			}
			next := override(change.Name, value)
			if next.Value == change.Value {
				return steps
			}
			steps = append(steps, next)
		}
	}
	return nil
}

// scaledParam scales an integer or a duration. The result must be positive, since zero often disables a feature.
func scaledParam(value any, factor float64) (scaled any, ok bool) {
	scale := func(n int64) (int64, bool) {
		product := float64(n) * factor
		return int64(product), product >= 1 && product < 1<<62
	}
	switch v := value.(type) {
	case int64:
		return scale(v)
	case string:
		if d, err := time.ParseDuration(v); err == nil {
			n, ok := scale(int64(d))
			return schema.FormatDuration(time.Duration(n)), ok
		}
	}
	return nil, false
}
