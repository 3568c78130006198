package exprsyntax

import (
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"
)

// linear is a term of the form scale × core + offset. A constant has no core, and a scale of 0.
type linear struct {
	core          ast.Node
	scale, offset float64
}

// solved moves the numbers of a comparison to its right side, so that 100 * x >= 99 becomes x >= 0.99.
// A difference that is compared with 0 becomes a comparison of its operands.
func solved(node ast.Node) ast.Node {
	n, ok := node.(*ast.BinaryNode)
	if !ok || Mirrored[n.Operator] == "" {
		return node
	}
	operator := n.Operator
	left, right := linearOf(n.Left), linearOf(n.Right)
	if left.core == nil {
		left, right = right, left
		operator = Mirrored[operator]
	}
	if left.scale == 0 || right.core != nil && left.offset != right.offset {
		return node
	}
	if left.scale < 0 {
		operator = Mirrored[operator]
	}
	if right.core != nil {
		return &ast.BinaryNode{Operator: operator, Left: left.core, Right: scaled(right.scale/left.scale, right.core)}
	}
	limit := (right.offset - left.offset) / left.scale
	if difference, ok := left.core.(*ast.BinaryNode); ok && difference.Operator == "-" && limit == 0 {
		return solved(&ast.BinaryNode{Operator: operator, Left: difference.Left, Right: difference.Right})
	}
	return &ast.BinaryNode{Operator: operator, Left: left.core, Right: &ast.FloatNode{Value: limit}}
}

// Swapped solves a normalized comparison for its right side instead. For any other operation, the result has no operator.
func Swapped(n *ast.BinaryNode) *ast.BinaryNode {
	return solved(&ast.BinaryNode{Operator: Mirrored[n.Operator], Left: n.Right, Right: n.Left}).(*ast.BinaryNode)
}

func scaled(factor float64, term ast.Node) ast.Node {
	if factor == 1 {
		return term
	}
	return &ast.BinaryNode{Operator: "*", Left: &ast.FloatNode{Value: factor}, Right: term}
}

// linearOf separates a term from its numbers, as far as that is possible.
func linearOf(term ast.Node) linear {
	if value, ok := NumberOf(term); ok {
		return linear{offset: value}
	}
	switch n := term.(type) {
	case *ast.UnaryNode:
		if n.Operator == "-" {
			return linearOf(n.Node).times(-1)
		}
	case *ast.BinaryNode:
		if result, ok := combined(linearOf(n.Left), n.Operator, linearOf(n.Right)); ok {
			return result
		}
	}
	return linear{core: term, scale: 1}
}

func (l linear) times(factor float64) linear {
	return linear{l.core, float64(l.scale * factor), float64(l.offset * factor)}
}

// combined applies an operator, and reports whether the result is still linear.
func combined(left linear, operator string, right linear) (linear, bool) {
	both := &ast.BinaryNode{Operator: operator, Left: left.core, Right: right.core}
	areMultiples := left.scale != 0 && right.scale != 0 && left.offset == 0 && right.offset == 0
	switch {
	case operator == "-":
		return sum(left, right.times(-1))
	case operator == "+":
		return sum(left, right)
	case operator == "*" && left.core == nil:
		return right.times(left.offset), true
	case operator == "*" && right.core == nil:
		return left.times(right.offset), true
	case operator == "/" && right.core == nil && right.offset != 0:
		return linear{left.core, left.scale / right.offset, left.offset / right.offset}, true
	case operator == "*" && areMultiples:
		return linear{core: both, scale: float64(left.scale * right.scale)}, true
	case operator == "/" && areMultiples:
		return linear{core: both, scale: left.scale / right.scale}, true
	}
	return linear{}, false
}

func sum(a, b linear) (linear, bool) {
	if a.core == nil || a.scale < 0 && b.scale > 0 {
		a, b = b, a
	}
	a.offset += b.offset
	switch {
	case b.core == nil:
	case a.scale == 0:
		return linear{}, false
	case b.scale/a.scale < 0:
		a.core = &ast.BinaryNode{Operator: "-", Left: a.core, Right: scaled(-b.scale/a.scale, b.core)}
	default:
		a.core = &ast.BinaryNode{Operator: "+", Left: a.core, Right: scaled(b.scale/a.scale, b.core)}
	}
	return a, true
}

// NumberOf returns the value of a number, a percentage, or a duration in nanoseconds.
func NumberOf(term ast.Node) (value float64, ok bool) {
	switch n := term.(type) {
	case *ast.IntegerNode:
		return float64(n.Value), true
	case *ast.FloatNode:
		return n.Value, true
	case *ast.StringNode:
		if digits, isPercentage := strings.CutSuffix(n.Value, "%"); isPercentage {
			percent, err := strconv.ParseFloat(strings.TrimSpace(digits), 64)
			return percent / 100, err == nil
		}
		d, err := time.ParseDuration(n.Value)
		return float64(d), err == nil
	}
	return 0, false
}
