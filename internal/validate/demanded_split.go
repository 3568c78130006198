package validate

import (
	"cmp"
	"slices"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/core/exprsyntax"
	"meshsim/scenarios/schema"
)

// DemandsSplit reports whether an expectation requires a route between running nodes to stay down, which shows that the
// scenario means to split the mesh. Lost messages, or a route that is down for a moment, only prove that a fault hit something.
func DemandsSplit(s *schema.Scenario, areApart func(from, to string) bool) bool {
	demandsSplit := func(text string) bool {
		condition := exprsyntax.Parse(text)
		if uses := exprsyntax.UsesOf(condition); len(uses) == 1 && uses[0].Name == "routing.reachability" {
			return excludesOne(uses[0])
		}
		route, isMember := negated(condition).(*ast.MemberNode)
		if !isMember || exprsyntax.NameOf(route) != "route().up" {
			return false
		}
		call, isCall := route.Node.(*ast.CallNode)
		if !isCall || len(call.Arguments) != 2 {
			return false
		}
		from, hasFrom := call.Arguments[0].(*ast.StringNode)
		to, hasTo := call.Arguments[1].(*ast.StringNode)
		return hasFrom && hasTo && areApart(from.Value, to.Value)
	}
	return slices.ContainsFunc(s.Expects, func(x schema.Expect) bool {
		return slices.ContainsFunc(exprsyntax.Conjuncts(cmp.Or(x.AtEnd, x.Always, x.Stays)), demandsSplit)
	})
}

// excludesOne reports whether the comparison of a fraction is false at 1.
func excludesOne(use exprsyntax.Use) bool {
	switch use.Operator {
	case "<":
		return use.Number <= 1
	case "<=", "==":
		return use.Number < 1
	}
	return use.Operator == "!=" && use.Number == 1
}

// negated returns x for "not x" and "x == false", or else nil.
func negated(condition ast.Node) ast.Node {
	switch n := condition.(type) {
	case *ast.UnaryNode:
		return n.Node
	case *ast.BinaryNode:
		if value, isBool := n.Right.(*ast.BoolNode); isBool && n.Operator == "==" && !value.Value {
			return n.Left
		}
	}
	return nil
}
