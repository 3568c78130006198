package expect

import (
	"github.com/expr-lang/expr/ast"
)

// isDivision lists the operators that are undefined for a zero on the right.
var isDivision = map[string]bool{"/": true, "%": true}

// literalDivisionCheck refuses a division by a literal zero. It runs before keys of the
// scenario are replaced by literals, since those may be zero in one scenario only.
type literalDivisionCheck struct{ *resolver }

func (l *literalDivisionCheck) Visit(node *ast.Node) {
	if n, ok := (*node).(*ast.BinaryNode); ok && isDivision[n.Operator] && isZero(n.Right) {
		l.fail(n, "division by zero")
	}
}

func isZero(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.IntegerNode:
		return n.Value == 0
	case *ast.FloatNode:
		return n.Value == 0
	case *ast.UnaryNode:
		return isZero(n.Node)
	case *ast.StringNode:
		value, unit := parseQuantity(n.Value)
		return unit != plain && value == 0
	}
	return false
}

// asInteger names a function that returns its argument, but is declared to return an int.
// Expressions can't contain the name.
const asInteger = "as integer"

// integerOperands lets metrics, which are floats, pass the type check of % and the bit
// functions.
type integerOperands struct{}

func (integerOperands) Visit(node *ast.Node) {
	wrap := func(operand *ast.Node) {
		if nature := (*operand).Nature(); nature.IsNumber() || nature.Type == nil {
			ast.Patch(operand, &ast.CallNode{Callee: &ast.IdentifierNode{Value: asInteger}, Arguments: []ast.Node{*operand}})
		}
	}
	switch n := (*node).(type) {
	case *ast.BinaryNode:
		if n.Operator == "%" {
			wrap(&n.Left)
			wrap(&n.Right)
		}
	case *ast.BuiltinNode:
		for i := 0; bitOperations[n.Name] != nil && i < len(n.Arguments); i++ {
			wrap(&n.Arguments[i])
		}
	}
}
