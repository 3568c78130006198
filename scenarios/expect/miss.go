package expect

import (
	"cmp"
	"math"
	"strings"
)

// compared is the result of comparing two numbers.
type compared struct {
	distance float64
	isFalse  bool
}

// note records a comparison for miss.
func (m *machine) note(a, b, truth any) {
	x, y, _ := intervals(a, b)
	*m.compared = append(*m.compared, compared{math.Abs(x.lo - y.lo), is(truth, false)})
}

// miss returns Read.Miss for a metric. It raises the value a little, and watches whether the sides of a false
// comparison approach each other. Unlike a look at the operator, this also works for == and through arithmetic.
func (c *condition) miss(s *Set, n *name) int {
	group, _, _ := strings.Cut(n.metric.path, ".")
	value, isNumber := intervalOf(n.value)
	if !isNumber || group != "trust" && group != "claims" {
		return 0
	}
	before := c.comparisonsWith(s, n, value.lo)
	after := c.comparisonsWith(s, n, value.lo+max(value.lo, 1)/1e7)
	for i := min(len(before), len(after)) - 1; i >= 0; i-- {
		switch {
		case !before[i].isFalse || before[i] == after[i]:
		case !after[i].isFalse:
			return -1
		default:
			return cmp.Compare(after[i].distance, before[i].distance)
		}
	}
	return 0
}

// comparisonsWith returns the comparisons that the expression makes if a name has the given value.
func (c *condition) comparisonsWith(s *Set, n *name, value float64) (all []compared) {
	get := n.get
	n.get = func() any { return value }
	s.machine.compared = &all
	_, _ = c.peek(s, false) // an error only shortens the list
	s.machine.compared = nil
	n.get = get
	return all
}
