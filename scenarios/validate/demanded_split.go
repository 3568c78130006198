package validate

import (
	"cmp"

	"github.com/expr-lang/expr/ast"

	"meshsim/scenarios/schema"
	"meshsim/verdict/exprsyntax"
)

// DemandedSplits returns the ends of the routes that an expectation requires to stay down, which shows that the scenario
// means to split the mesh there. anywhere reports a demand that names no route. Lost messages, or a route that is down
// for a moment, only prove that a fault hit something.
func DemandedSplits(s *schema.Scenario) (routes [][2]string, anywhere bool) {
	for _, x := range s.Expects {
		for _, text := range exprsyntax.Conjuncts(cmp.Or(x.AtEnd, x.Always, x.Stays)) {
			condition := exprsyntax.Parse(text)
			if uses := exprsyntax.UsesOf(condition); len(uses) == 1 && isReachability(uses[0].Name) {
				anywhere = anywhere || excludesOne(uses[0])
			}
			if ends, isRoute := endsOfRoute(negated(condition)); isRoute {
				routes = append(routes, ends)
			}
		}
	}
	return routes, anywhere
}

func isReachability(name string) bool {
	return name == "routing.reachability" || name == "routing.honest_reachability"
}

// endsOfRoute returns a and b for the condition route('a', 'b').up.
func endsOfRoute(condition ast.Node) (ends [2]string, isRoute bool) {
	route, isMember := condition.(*ast.MemberNode)
	if !isMember || exprsyntax.NameOf(route) != "route().up" {
		return ends, false
	}
	call, isCall := route.Node.(*ast.CallNode)
	if !isCall || len(call.Arguments) != len(ends) {
		return ends, false
	}
	for i, argument := range call.Arguments {
		id, isLiteral := argument.(*ast.StringNode)
		if !isLiteral {
			return ends, false
		}
		ends[i] = id.Value
	}
	return ends, true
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
