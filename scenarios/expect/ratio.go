package expect

import (
	"math"
	"strconv"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/output/human"
)

// failedRatio is a quotient that made a comparison false. The values of its names leave the arithmetic to the reader.
type failedRatio struct{ value, limit any }

func isQuotient(n ast.Node) bool {
	operation, ok := n.(*ast.BinaryNode)
	return ok && operation.Operator == "/"
}

// String formats the quotient with enough digits to tell it from its limit. It returns "" unless that is a plain number.
func (r failedRatio) String() string {
	value, isNumber := intervalOf(r.value)
	limit, _ := intervalOf(r.limit)
	if !isNumber || value.lo != value.hi || math.Abs(value.lo) >= 1e4 { // a larger one is probably in nanoseconds
		return ""
	}
	format := func(v float64, digits int) string {
		if limit.lo < 1 && limit.lo > 0 {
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
