package exprsyntax

import "github.com/expr-lang/expr/ast"

// maxInlined limits the nodes of a tree whose variables are replaced, since each variable can double their number.
const maxInlined = 2000

// Normalized is Parse for callers that ask what a condition means, however it is spelled. The tree has no variables and
// no comparison with true or false. A "not" applies only to what has no opposite, and comparisons are solved.
// The tree is only for analysis: it may lose units, and confuse the elements of nested predicates.
func Normalized(expression string) ast.Node {
	root, isSmall := withoutVariables(Parse(expression))
	if !isSmall {
		return Parse(expression)
	}
	rewrite(&root, simplified)
	rewrite(&root, solved)
	return root
}

// withoutVariables replaces each variable by its value. It gives up if the tree grows too large.
func withoutVariables(root ast.Node) (_ ast.Node, isSmall bool) {
	size := 0
	rewrite(&root, func(node ast.Node) ast.Node {
		let, ok := node.(*ast.VariableDeclaratorNode)
		if !ok || size > maxInlined {
			return node
		}
		rewrite(&let.Expr, func(use ast.Node) ast.Node {
			if isVariable(use, let.Name) {
				return let.Value
			}
			return use
		})
		size = 0
		walk(let.Expr, func(ast.Node) { size++ })
		return let.Expr
	})
	return root, size <= maxInlined
}

func isVariable(node ast.Node, name string) bool {
	identifier, ok := node.(*ast.IdentifierNode)
	return ok && identifier.Value == name
}

// simplified normalizes the logic of a node whose children are normal. It keeps the meaning exactly.
func simplified(node ast.Node) ast.Node {
	switch n := node.(type) {
	case *ast.UnaryNode:
		if n.Operator == "not" || n.Operator == "!" {
			return negated(n.Node)
		}
	case *ast.ConditionalNode:
		if n.Exp1.String() == "true" && n.Exp2.String() == "false" {
			return n.Cond
		}
		if n.Exp1.String() == "false" && n.Exp2.String() == "true" {
			return negated(n.Cond)
		}
	case *ast.BuiltinNode:
		if n.Name == "none" {
			return negated(&ast.BuiltinNode{Name: "any", Arguments: n.Arguments})
		}
	case *ast.BinaryNode:
		if n.Operator != "==" && n.Operator != "!=" {
			break
		}
		for _, sides := range [][2]ast.Node{{n.Left, n.Right}, {n.Right, n.Left}} {
			truth, isTruth := sides[1].(*ast.BoolNode)
			if isTruth && truth.Value == (n.Operator == "==") {
				return sides[0]
			}
			if isTruth {
				return negated(sides[0])
			}
		}
	}
	return node
}

// opposites maps each operator and quantifier to the one that its negation needs.
var opposites = map[string]string{
	"==": "!=", "!=": "==", "<": ">=", "<=": ">", ">": "<=", ">=": "<",
	"and": "or", "&&": "or", "or": "and", "||": "and", "all": "any", "any": "all",
}

func negated(node ast.Node) ast.Node {
	switch n := node.(type) {
	case *ast.UnaryNode:
		if n.Operator == "not" {
			return n.Node
		}
	case *ast.VariableDeclaratorNode:
		return &ast.VariableDeclaratorNode{Name: n.Name, Value: n.Value, Expr: negated(n.Expr)}
	case *ast.PredicateNode:
		return &ast.PredicateNode{Node: negated(n.Node)}
	case *ast.BuiltinNode:
		if name := opposites[n.Name]; name != "" && len(n.Arguments) == 2 {
			return &ast.BuiltinNode{Name: name, Arguments: []ast.Node{n.Arguments[0], negated(n.Arguments[1])}}
		}
	case *ast.BinaryNode:
		operator := opposites[n.Operator]
		if Mirrored[operator] != "" {
			return &ast.BinaryNode{Operator: operator, Left: n.Left, Right: n.Right}
		}
		if operator != "" {
			return &ast.BinaryNode{Operator: operator, Left: negated(n.Left), Right: negated(n.Right)}
		}
	}
	return &ast.UnaryNode{Operator: "not", Node: node}
}

// rewrite replaces each node of a tree, children first.
func rewrite(root *ast.Node, replace rewriter) {
	if *root != nil {
		ast.Walk(root, replace)
	}
}

type rewriter func(ast.Node) ast.Node

// Visit implements ast.Visitor.
func (r rewriter) Visit(node *ast.Node) { *node = r(*node) }
