package expect

import (
	"slices"

	"meshsim/trace/metricdef"
)

// Alone, a total of 0 is a meaningful value. But claims.received == claims.sent proves nothing
// without claims, so a total needs its subject if the metrics that it is compared with are 0 too.

// operand is a name that a strict evaluation has read for a comparison.
type operand struct {
	*name
	zero    bool // it is a metric, and was 0
	related bool // it was compared with another name, or subtracted from one
}

// totalOf returns the subject that a name counts, or nil if it is not a total.
func totalOf(n *name) *chance {
	if n.metric == nil {
		return nil
	}
	return chances[metricdef.Totals[n.metric.path]]
}

// needsNoTotal reports whether an operand can be tested against a total of 0. A count of harm can, since
// the total is then only its limit, as in trust.levels.blocked <= trust.met_liars.
func (o operand) needsNoTotal() bool {
	return !o.zero || metricdef.Of(o.metric.path).Good == metricdef.Lower
}

// relate evaluates both sides of a comparison or subtraction.
func (m *machine) relate(left, right term) (a, b any) {
	first := len(m.operands)
	a = left()
	middle := len(m.operands)
	b = right()
	if first < middle && middle < len(m.operands) {
		m.operands[middle].related = true
	}
	return a, b
}

// takeOperands removes the operands from an index on, and returns each once.
func (m *machine) takeOperands(first int) (taken []operand) {
	for _, o := range m.operands[first:] {
		if !slices.Contains(taken, o) {
			taken = append(taken, o)
		}
	}
	m.operands = m.operands[:first]
	return taken
}

// questionComparison says why a comparison of these operands proves nothing, or returns nil.
func (m *machine) questionComparison(all []operand) *doubt {
	related := slices.ContainsFunc(all, func(o operand) bool { return o.related })
	if m.doubtsTotals && related && !slices.ContainsFunc(all, operand.needsNoTotal) {
		for _, o := range all {
			if d := doubtIn(o.questionZero(totalOf(o.name))); d != nil {
				return d
			}
		}
	}
	// A 0 that needs no subject of its own tests nothing beside a metric whose subject is missing.
	lacksSubject := slices.ContainsFunc(all, func(o operand) bool { return o.noSubject })
	for _, o := range all {
		o.noSubject = o.noSubject || lacksSubject && o.zero && o.chance == nil
		m.tested = m.tested || !o.noSubject
	}
	return nil
}
