package expect

import (
	"fmt"
	"strconv"

	"github.com/expr-lang/expr/ast"

	"meshsim/verdict/exprsyntax"
)

// A comparison tests nothing if the ranges of its operands decide it in favour of the check, as in traffic.loss < 5 or
// not (traffic.loss > 5). One that they decide against the check needs no error, since the check then fails.

// demand is a part of an expression with the truth value that helps the check to pass.
type demand struct {
	node   ast.Node
	wanted bool
}

type fixedComparisons struct {
	ranges
	root ast.Node
	seen map[demand]bool
}

func (c vocabularyCheck) findFixedComparisons(root ast.Node) {
	f := fixedComparisons{ranges{c, map[ast.Node]valueRange{}}, root, map[demand]bool{}}
	f.examine(root, true)
}

// examine notes the fixed comparisons in a part of the expression.
func (f fixedComparisons) examine(node ast.Node, wanted bool) {
	if f.seen[demand{node, wanted}] {
		return
	}
	f.seen[demand{node, wanted}] = true
	switch n := node.(type) {
	case *ast.IdentifierNode, *ast.PointerNode:
		f.examine(f.bound[n], wanted)
	case *ast.VariableDeclaratorNode:
		f.examine(n.Expr, wanted)
	case *ast.PredicateNode:
		f.examine(n.Node, wanted)
	case *ast.UnaryNode:
		f.examine(n.Node, wanted != isAmong(n.Operator, "not !"))
	case *ast.ConditionalNode:
		f.examine(n.Exp1, wanted)
		f.examine(n.Exp2, wanted)
	case *ast.ArrayNode:
		for _, element := range n.Nodes {
			f.examine(element, wanted)
		}
	case *ast.BuiltinNode:
		for _, argument := range n.Arguments {
			f.examine(argument, wanted != (n.Name == "none"))
		}
	case *ast.BinaryNode:
		f.examineOperator(n, wanted)
	}
}

func (f fixedComparisons) examineOperator(n *ast.BinaryNode, wanted bool) {
	needsBoth := isAmong(n.Operator, "or ||")
	if wanted {
		needsBoth = isAmong(n.Operator, "and &&")
	}
	for _, operand := range []ast.Node{n.Left, n.Right} {
		if !needsBoth || !f.closesRange(operand) {
			f.examine(operand, wanted)
		}
	}
	if truth := f.of(n); asComparison(n) != nil && truth.measured && truth.isAlways(wanted) {
		f.report(n, wanted)
	}
}

// asComparison returns nil if the node is no comparison.
func asComparison(node ast.Node) *ast.BinaryNode {
	if n, isBinary := node.(*ast.BinaryNode); isBinary && comparisons[n.Operator] != nil {
		return n
	}
	return nil
}

// sides returns the operand of a comparison that the run measures, and the other one.
func (f fixedComparisons) sides(n *ast.BinaryNode) (value, limit ast.Node) {
	if f.of(n.Left).measured {
		return n.Left, n.Right
	}
	return n.Right, n.Left
}

// closesRange reports whether a comparison only restates the end of a range, as in 0.99 <= x <= 1 or 0 <= x < 0.05.
// Another comparison of that value must have a limit inside the range, which shows that the author knows the scale.
// The lower end says nothing about the scale, so any higher limit will do for it.
func (f fixedComparisons) closesRange(node ast.Node) (found bool) {
	n := asComparison(node)
	if n == nil || f.of(n).lo < f.of(n).hi {
		return false
	}
	value, limit := f.sides(n)
	x, end := f.of(value), f.of(limit)
	if !end.isExactly(x.lo) && !end.isExactly(x.hi) {
		return false
	}
	ast.Walk(&f.root, exprsyntax.Visitor(func(node ast.Node) {
		other := asComparison(node)
		if other == nil {
			return
		}
		otherValue, otherLimit := f.sides(other)
		y := f.of(otherLimit)
		isOtherEnd := y.hi > x.lo && (y.lo < x.hi || end.isExactly(x.lo))
		found = found || isOtherEnd && otherValue.String() == value.String()
	}))
	return found
}

func (f fixedComparisons) report(n *ast.BinaryNode, truth bool) {
	value, limit := f.sides(n)
	x, y := f.of(value), f.of(limit)
	subject, object := "a value", "another"
	if name := f.metricName(value); name != nil {
		subject = name.path
	}
	if y.lo == y.hi {
		object = formatNumber(y.lo)
	}
	fixed := fmt.Sprintf("compares %s with %s, which is always %t, because ", subject, object, truth)
	switch {
	case x.lo == x.hi:
		f.noteMisreading("misread", fixed+"no run can change it")
	case y.hi <= x.lo && x.lo == 0:
		f.noteMisreading("never_negative", fixed+"it is never negative; to demand some, write > 0")
	case y.hi <= x.lo:
		f.noteMisreading("never_negative", fixed+"it is at least "+formatNumber(x.lo))
	case x.lo == 0 && x.hi == 1:
		_, hasUnit := f.literals[f.valueOf(limit)]
		advice := ""
		if !hasUnit && y.lo == y.hi && y.lo < 100 { // 100 % would be fixed as well
			advice = "; for a percentage write '" + object + "%'"
		}
		f.noteMisreading("above_one", fixed+"a ratio is at most 1"+advice)
	default:
		f.noteMisreading("above_one", fixed+"it is at most "+formatNumber(x.hi))
	}
}

func formatNumber(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
