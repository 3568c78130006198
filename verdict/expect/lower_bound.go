package expect

import (
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"
)

// LowerBound returns the constant that the expectation requires a metric to reach or exceed at
// the end of the run, such as 0.9 for "traffic.delivery_ratio >= '90%' && traffic.late == 0".
// It returns 0 if there is none.
func (r Result) LowerBound(metric string) float64 {
	if r.Form != AtEnd {
		return 0
	}
	tree, err := parser.Parse(r.Expr)
	if err != nil {
		return 0
	}
	return lowerBound(tree.Node, metric)
}

func lowerBound(node ast.Node, metric string) float64 {
	n, ok := node.(*ast.BinaryNode)
	if !ok {
		return 0
	}
	switch op := n.Operator; {
	case op == "&&" || op == "and":
		return max(lowerBound(n.Left, metric), lowerBound(n.Right, metric))
	case (op == ">=" || op == ">" || op == "==") && n.Left.String() == metric:
		return literalValue(n.Right)
	case (op == "<=" || op == "<" || op == "==") && n.Right.String() == metric:
		return literalValue(n.Left)
	}
	return 0
}

// literalValue returns the value of a number, percentage or duration, and 0 for any other node.
func literalValue(node ast.Node) float64 {
	switch n := node.(type) {
	case *ast.IntegerNode:
		return float64(n.Value)
	case *ast.FloatNode:
		return n.Value
	case *ast.StringNode:
		value, _ := parseQuantity(n.Value)
		return value
	}
	return 0
}
