package expect

import (
	"math"
	"strconv"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/text/human"
)

// failedRatio is a quotient that made a comparison false. The values of its names leave the arithmetic to the reader.
type failedRatio struct {
	comparison, limitNode ast.Node
	value, limit          any
}

func isQuotient(n ast.Node) bool {
	operation, ok := n.(*ast.BinaryNode)
	return ok && operation.Operator == "/"
}

// isConjunct reports whether an expression is false whenever a part of it is.
func isConjunct(part, whole ast.Node) bool {
	operation, ok := whole.(*ast.BinaryNode)
	isAnd := ok && (operation.Operator == "and" || operation.Operator == "&&")
	return part == whole || isAnd && (isConjunct(part, operation.Left) || isConjunct(part, operation.Right))
}

// isPercentage reports whether a limit is written as a percentage, or is a fraction that is computed from one.
func (c *condition) isPercentage(limit ast.Node, value float64) bool {
	isLiteral := func(n ast.Node) bool { return c.literals[n] == ratio }
	return isLiteral(limit) || value <= 1 && ast.Find(limit, isLiteral) != nil
}

// ratioText formats the quotient that made the condition false, with enough digits to tell it from its limit.
// It returns "" unless there is one, and that is a plain number.
func (c *condition) ratioText() string {
	value, isNumber := intervalOf(c.ratio.value)
	limit, _ := intervalOf(c.ratio.limit)
	isPlain := isNumber && value.lo == value.hi && math.Abs(value.lo) < 1e4 // a larger one is probably in nanoseconds
	if !isPlain || !isConjunct(c.ratio.comparison, c.root) {
		return ""
	}
	isPercentage := c.isPercentage(c.ratio.limitNode, limit.lo)
	format := func(v float64, digits int) string {
		if isPercentage {
			return human.Percent(v, 'g', digits) + " %"
		}
		return strconv.FormatFloat(v, 'g', digits, 64)
	}
	digits := 4
	for digits < 17 && value.lo != limit.lo && format(value.lo, digits) == format(limit.lo, digits) {
		digits++
	}
	return format(value.lo, digits)
}
