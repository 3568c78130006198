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

// comparisonTrial is one evaluation of an expression for miss.
type comparisonTrial struct {
	inverted int // index of the comparison whose result is inverted, or noComparison
	all      []compared
	holds    bool // the whole expression is true
}

const noComparison = -1

// note records a comparison, and returns the result that the evaluation continues with.
func (t *comparisonTrial) note(a, b, truth any) any {
	x, y, _ := intervals(a, b)
	t.all = append(t.all, compared{math.Abs(x.lo - y.lo), is(truth, false)})
	if len(t.all)-1 == t.inverted {
		return is(truth, false)
	}
	return truth
}

// miss returns Read.Miss for a metric. It raises the value a little, and watches whether the sides of a decisive
// comparison approach each other. Unlike a look at the operator, this also works for == and through arithmetic.
func (c *condition) miss(s *Set, n *name) int {
	group, _, _ := strings.Cut(n.metric.path, ".")
	value, isNumber := intervalOf(n.value)
	if !isNumber || group != "trust" && group != "claims" {
		return 0
	}
	before := c.try(s, n, value.lo, noComparison)
	after := c.try(s, n, value.lo+max(value.lo, 1)/1e7, noComparison)
	for i := min(len(before.all), len(after.all)) - 1; i >= 0; i-- {
		was, now := before.all[i], after.all[i]
		if was == now {
			continue
		}
		endedEvaluation := was.isFalse && i == len(before.all)-1
		decisive := endedEvaluation || c.try(s, n, value.lo, i).holds != before.holds
		switch {
		case !decisive:
		case was.isFalse != now.isFalse:
			return -1
		default:
			return cmp.Compare(now.distance, was.distance)
		}
	}
	return 0
}

// try evaluates the expression as if a name had the given value, and one comparison had the opposite result.
func (c *condition) try(s *Set, n *name, value float64, inverted int) *comparisonTrial {
	t := &comparisonTrial{inverted: inverted}
	get := n.get
	n.get = func() any { return value }
	s.machine.trial = t
	truth, _ := c.peek(s, false) // an error only shortens the list
	t.holds = is(truth, true)
	s.machine.trial = nil
	n.get = get
	return t
}
