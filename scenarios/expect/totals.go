package expect

import (
	"slices"

	"meshsim/internal/core/metricdef"
)

// Alone, a total of 0 is a meaningful value. But claims.received == claims.sent proves nothing
// without claims, so a total needs its subject if the metrics that it is compared with are 0 too.

// reference is one occurrence of a name in an expression.
type reference struct {
	*name
	asTotal  *chance      // the subject that it counts; nil unless it is a total in such a comparison
	compared []*reference // all metrics of that comparison
}

func (r *reference) value() any {
	m := &r.set.machine
	if r.asTotal != nil && m.strict && m.doubtsTotals && !slices.ContainsFunc(r.compared, (*reference).isNonzero) {
		return r.question(r.get(), r.asTotal)
	}
	return r.record(r.get())
}

func (r *reference) isNonzero() bool { return r.get() != any(0.0) }

// needsNoTotal reports whether a name can be tested against a total of 0. A count of harm can, since
// the total is then only its limit, as in trust.levels.blocked <= trust.met_liars.
func (r *reference) needsNoTotal() bool {
	return r.metric == nil || metricdef.Of(r.metric.path).Good == metricdef.Lower
}

// relate marks the totals in the operands of a comparison or subtraction. The outermost operator decides.
func (t *translator) relate(left, right []*reference) {
	if len(left) == 0 || len(right) == 0 {
		return
	}
	all := slices.Concat(left, right)
	exempt := slices.ContainsFunc(all, (*reference).needsNoTotal)
	for _, r := range all {
		r.asTotal, r.compared = nil, all
		if !exempt {
			r.asTotal = chances[metricdef.Totals[r.metric.path]]
		}
		t.relatesTotals = t.relatesTotals || r.asTotal != nil
	}
}
