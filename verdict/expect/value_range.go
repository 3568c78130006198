package expect

import (
	"math"
	"slices"

	"github.com/expr-lang/expr/ast"

	"meshsim/trace/metricdef"
)

// valueRange contains every value that a part of an expression can have in any run. For a list, it contains those of
// the elements. False is 0, and true is 1.
type valueRange struct {
	lo, hi   float64 // both included
	measured bool    // the value depends on something that a run measures
}

var anyValue = valueRange{lo: -infinity, hi: infinity}

// varying makes the arithmetic of intervals treat a range as more than one number.
var varying = &doubt{"the value differs from run to run", unfinished}

func (x valueRange) interval() interval { return interval{x.lo, x.hi, varying} }

func (x valueRange) isExactly(v float64) bool { return x.lo == v && x.hi == v }

func (x valueRange) isAlways(truth bool) bool { return x.isExactly(truthRange(truth, truth).lo) }

// with returns the range of a result that is calculated from two values.
func (x valueRange) with(y valueRange, lo, hi float64) valueRange {
	isDefined := lo <= hi // infinity divided by infinity is not
	if !isDefined {
		return valueRange{-infinity, infinity, x.measured || y.measured}
	}
	return valueRange{lo, hi, x.measured || y.measured}
}

func (x valueRange) union(y valueRange) valueRange {
	return x.with(y, min(x.lo, y.lo), max(x.hi, y.hi))
}

func (x valueRange) smaller(y valueRange) valueRange {
	return x.with(y, min(x.lo, y.lo), min(x.hi, y.hi))
}

func (x valueRange) greater(y valueRange) valueRange {
	return x.with(y, max(x.lo, y.lo), max(x.hi, y.hi))
}

func (x valueRange) negative() valueRange { return valueRange{0 - x.hi, 0 - x.lo, x.measured} }

func (x valueRange) not() valueRange {
	return x.withTruth(x, x.isAlways(false), !x.isAlways(true))
}

func truthRange(mustHold, mayHold bool) (r valueRange) {
	if mustHold {
		r.lo = 1
	}
	if mayHold {
		r.hi = 1
	}
	return r
}

func (x valueRange) withTruth(y valueRange, mustHold, mayHold bool) valueRange {
	truth := truthRange(mustHold, mayHold)
	return x.with(y, truth.lo, truth.hi)
}

// compare returns the range of a comparison's truth.
func (x valueRange) compare(operator string, y valueRange) valueRange {
	switch operator {
	case "<":
		return x.withTruth(y, x.hi < y.lo, x.lo < y.hi)
	case ">":
		return y.compare("<", x)
	case "<=":
		return y.compare("<", x).not()
	case ">=":
		return x.compare("<", y).not()
	case "==":
		return x.compare("<=", y).smaller(x.compare(">=", y))
	case "!=":
		return x.compare("==", y).not()
	}
	return x.withTruth(y, false, true)
}

// ranges follows the ranges of metrics through an expression.
type ranges struct {
	vocabularyCheck
	known map[ast.Node]valueRange // a variable may be used many times
}

func (r ranges) of(node ast.Node) valueRange {
	x, isKnown := r.known[node]
	if !isKnown {
		x = r.compute(node)
		r.known[node] = x
	}
	return x
}

func (r ranges) compute(node ast.Node) valueRange {
	if slices.Contains(r.keys, node) { // it may be extreme at just one point of a sweep
		return anyValue
	}
	if number, isNumber := literalNumber(node); isNumber {
		return valueRange{lo: number, hi: number}
	}
	if value := r.bound[node]; value != nil {
		return r.of(value)
	}
	switch n := node.(type) {
	case *ast.BoolNode:
		return truthRange(n.Value, n.Value)
	case *ast.VariableDeclaratorNode:
		return r.of(n.Expr)
	case *ast.PredicateNode:
		return r.of(n.Node)
	case *ast.ArrayNode:
		return r.combine(n.Nodes, valueRange.union)
	case *ast.ConditionalNode:
		return r.of(n.Exp1).union(r.of(n.Exp2))
	case *ast.UnaryNode:
		return r.ofUnary(n)
	case *ast.BinaryNode:
		return r.ofOperator(n)
	case *ast.BuiltinNode:
		return r.ofFunction(n)
	case *ast.CallNode:
		if name := r.nameOf(n); name != nil {
			return name.valueRange()
		}
	}
	return anyValue
}

func (r ranges) combine(nodes []ast.Node, f func(x, y valueRange) valueRange) valueRange {
	if len(nodes) == 0 {
		return anyValue
	}
	x := r.of(nodes[0])
	for _, node := range nodes[1:] {
		x = f(x, r.of(node))
	}
	return x
}

func (r ranges) ofUnary(n *ast.UnaryNode) valueRange {
	switch n.Operator {
	case "-":
		return r.of(n.Node).negative()
	case "+":
		return r.of(n.Node)
	}
	return r.of(n.Node).not()
}

func (r ranges) ofOperator(n *ast.BinaryNode) valueRange {
	x, y := r.of(n.Left), r.of(n.Right)
	isShare := n.Operator == "/" && x.lo >= 0 && y.lo == 0 // a quotient is undefined while its divisor is 0
	switch {
	case comparisons[n.Operator] != nil:
		return x.compare(n.Operator, y)
	case isAmong(n.Operator, "and &&"):
		return x.smaller(y)
	case isAmong(n.Operator, "or ||"):
		return x.greater(y)
	case isShare:
		return x.with(y, 0, r.greatestShare(n.Left, n.Right))
	case arithmetic[n.Operator] != nil:
		result := arithmetic[n.Operator](x.interval(), y.interval())
		return x.with(y, result.lo, result.hi)
	}
	return anyValue
}

// greatestShare returns the upper limit of a quotient of values that are never negative. There is one only if it
// divides a count, or a multiple of that, by its total.
func (r ranges) greatestShare(dividend, divisor ast.Node) float64 {
	if product, isBinary := r.valueOf(dividend).(*ast.BinaryNode); isBinary && product.Operator == "*" {
		for _, pair := range [][2]ast.Node{{product.Left, product.Right}, {product.Right, product.Left}} {
			if r.isPartOf(pair[0], divisor) {
				return r.of(pair[1]).hi
			}
		}
	}
	if r.isPartOf(dividend, divisor) {
		return 1
	}
	return infinity
}

// isPartOf reports whether two values are metrics of the same messages, and the first never exceeds the second.
func (r ranges) isPartOf(a, b ast.Node) bool {
	part, total := r.metricName(a), r.metricName(b)
	if part == nil || total == nil {
		return false
	}
	path := total.metric.path
	if path == "traffic.sent" && r.env.OnlyUnicasts && total.of.Last == 0 { // a window also counts losses of older messages
		path = "traffic.expected"
	}
	isSameTraffic := part.of == total.of && part.metric.class == total.metric.class
	return isSameTraffic && part.isMetric(metricdef.Parts[path])
}

// metricName returns the name that a value reads, if that is a metric without a node as its argument, or else nil.
func (r ranges) metricName(node ast.Node) *name {
	call, isCall := r.valueOf(node).(*ast.CallNode)
	if !isCall {
		return nil
	}
	if n := r.nameOf(call); n != nil && n.metric != nil && n.call == nil {
		return n
	}
	return nil
}

func (r ranges) ofFunction(n *ast.BuiltinNode) valueRange {
	if len(n.Arguments) == 0 {
		return anyValue
	}
	first, last := r.of(n.Arguments[0]), r.of(n.Arguments[len(n.Arguments)-1])
	switch n.Name {
	case "min", "max", "mean", "median", "concat": // an argument may be an empty list, so none of them is a limit by itself
		return r.combine(n.Arguments, valueRange.union)
	case "float", "filter":
		return first
	case "map":
		return last
	case "abs":
		return first.with(first, max(first.lo, -first.hi, 0), max(first.hi, -first.lo))
	case "int", "round", "floor", "ceil":
		return first.with(first, -ceiling(-first.lo), ceiling(first.hi))
	case "count":
		return sumOf(last.withTruth(last, false, !last.isAlways(false)))
	case "sum":
		return sumOf(last)
	}
	return anyValue
}

// sumOf returns the range of a sum of any number of terms.
func sumOf(term valueRange) valueRange {
	sum := arithmetic["*"](term.interval(), interval{0, infinity, varying})
	return term.with(term, sum.lo, sum.hi)
}

func ceiling(v float64) float64 { return -math.Floor(-v) }

func (n *name) valueRange() valueRange {
	path := n.path
	switch {
	case n.metric != nil:
		path = n.metric.path
	case n.call != nil:
		path = join(n.call.name, n.call.field)
	}
	values := metricdef.OfName(path).Range
	isSigned := path == "envelope.skew"
	switch {
	case values == metricdef.Fraction:
		return valueRange{0, 1, true}
	case values == metricdef.Amount, n.unit == duration && !isSigned:
		return valueRange{0, infinity, true}
	}
	return valueRange{-infinity, infinity, true}
}
