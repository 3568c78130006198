package expect

import (
	"slices"

	"meshsim/internal/core/metricdef"
)

// reference is one occurrence of a name in an expression.
type reference struct {
	*name
	// asTotal is the subject that the name counts, if another metric is measured against it. Alone, a total
	// of 0 is a meaningful value, but claims.received == claims.sent proves nothing without claims.
	asTotal *chance
}

func (r *reference) value() any {
	v := r.get()
	if r.asTotal != nil && r.set.machine.strict && r.set.machine.doubtsTotals && v == any(0.0) {
		return r.question(v, r.asTotal)
	}
	return r.record(v)
}

// relate marks the totals in the operands of a comparison or subtraction, if both operands read names.
func (t *translator) relate(left, right []*reference) {
	if len(left) == 0 || len(right) == 0 {
		return
	}
	for _, r := range slices.Concat(left, right) {
		if r.metric != nil {
			r.asTotal = chances[metricdef.Totals[r.metric.path]]
			t.relatesTotals = t.relatesTotals || r.asTotal != nil
		}
	}
}
