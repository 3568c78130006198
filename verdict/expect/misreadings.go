package expect

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// Valid expressions that can't mean what they say, each with the right spelling.
const (
	countAsRatio = "compares a count with a percentage, which is a number from 0 to 1; " +
		"use a ratio such as traffic.availability, or multiply by the total, as in '99%' * traffic.sent"
	sameNodeTwice = "names the same node twice; # is the node of the innermost loop, " +
		"so for all pairs write all(nodes, let a = #; all(nodes, a == # or route(a, #).up))"
	discardedCondition = "ignores the condition before the semicolon; join conditions with and"
	quantitiesAsText   = "compares a quoted quantity with text, letter by letter; it becomes a number only beside one, " +
		"so write 1 * '1s' in its place"
)

// misreading is a reason why an expression can't mean what it says.
type misreading struct {
	mistake string // the word in the name of its warning
	message string
}

// noteMisreading records a misreading once.
func (r *resolver) noteMisreading(mistake, message string) {
	if m := (misreading{mistake, message}); !slices.Contains(r.misreadings, m) {
		r.misreadings = append(r.misreadings, m)
	}
}

// findMisreading notes if a node of the expression has one of the mistakes above.
func (c vocabularyCheck) findMisreading(node ast.Node) {
	note := func(applies bool, message string) {
		if applies {
			c.noteMisreading("misread", message)
		}
	}
	switch n := node.(type) {
	case *ast.SequenceNode:
		note(len(n.Nodes) > 1, discardedCondition)
	case *ast.VariableDeclaratorNode:
		use := ast.Find(n.Expr, func(use ast.Node) bool { return c.bound[use] == n.Value })
		note(use == nil && n.Value.Nature().IsBool(), discardedCondition)
	case *ast.CallNode:
		note(c.pairsNodeWithItself(n), sameNodeTwice)
	case *ast.BinaryNode:
		if comparisons[n.Operator] != nil {
			note(c.isCount(n.Left) && c.isPercentage(n.Right), countAsRatio)
			note(c.isCount(n.Right) && c.isPercentage(n.Left), countAsRatio)
			note(c.comparesQuantitiesAsText(n), quantitiesAsText)
		}
	}
}

// valueOf follows variables to their definitions.
func (c vocabularyCheck) valueOf(node ast.Node) ast.Node {
	if _, isVariable := node.(*ast.IdentifierNode); isVariable && c.bound[node] != nil {
		return c.valueOf(c.bound[node])
	}
	return node
}

// comparesQuantitiesAsText reports whether a comparison has quantities that are still strings. An id may look
// like a quantity, so one of them alone may be tested for equality.
func (c vocabularyCheck) comparesQuantitiesAsText(n *ast.BinaryNode) bool {
	left, right := c.isQuotedQuantity(n.Left), c.isQuotedQuantity(n.Right)
	if n.Operator == "==" || n.Operator == "!=" {
		return left && right
	}
	return left || right
}

func (c vocabularyCheck) isQuotedQuantity(node ast.Node) bool {
	text, isText := c.valueOf(node).(*ast.StringNode)
	if !isText || isBareZero(text.Value) {
		return false
	}
	_, unit := parseQuantity(text.Value)
	return unit != plain
}

func (c vocabularyCheck) pairsNodeWithItself(call *ast.CallNode) bool {
	n := c.nameOf(call)
	if n == nil || n.call == nil || !slices.Equal(n.call.of, []argument{nodeArgument, nodeArgument}) {
		return false
	}
	if len(call.Arguments) == 0 { // the resolver has taken its literals
		return n.args[0] == n.args[1]
	}
	a, b := c.valueOf(call.Arguments[0]), c.valueOf(call.Arguments[1])
	return a == b || c.bound[a] != nil && c.bound[a] == c.bound[b]
}

func (c vocabularyCheck) isPercentage(node ast.Node) bool {
	if n, ok := c.valueOf(node).(*ast.BinaryNode); ok && n.Operator == "-" {
		whole, isInteger := n.Left.(*ast.IntegerNode)
		return isInteger && whole.Value == 1 && c.isPercentage(n.Right)
	}
	if n, ok := c.valueOf(node).(*ast.FloatNode); ok && 0 < n.Value && n.Value < 1 {
		return true
	}
	return c.literals[c.valueOf(node)] == ratio
}

// isCount reports whether a value is a number of things.
func (c vocabularyCheck) isCount(node ast.Node) bool {
	switch n := c.valueOf(node).(type) {
	case *ast.BuiltinNode:
		if isAmong(n.Name, "min max abs int float") {
			return !slices.ContainsFunc(n.Arguments, func(a ast.Node) bool { return !c.isCount(a) })
		}
		return n.Name == "count" || n.Name == "len"
	case *ast.BinaryNode:
		return isAmong(n.Operator, "+ -") && c.isCount(n.Left) && c.isCount(n.Right)
	case *ast.CallNode:
		if name := c.nameOf(n); name != nil && name.metric != nil && name.unit == plain {
			_, isFloat := name.metric.at.(*float64)
			return !isFloat
		}
	}
	return false
}
