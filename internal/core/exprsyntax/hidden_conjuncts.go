package exprsyntax

import "github.com/expr-lang/expr/ast"

// HiddenConjuncts splits a condition at each "and" that a negation, a variable or all(…) hides from Conjuncts.
// The parts are rewritten, and each is in parentheses.
func HiddenConjuncts(condition string) (parts []string) {
	root := Parse(condition)
	if root == nil {
		return nil
	}
	rewrite(&root, simplified)
	for _, part := range operandsOfAnd(root) {
		parts = append(parts, "("+part.String()+")")
	}
	return parts
}

func operandsOfAnd(node ast.Node) (parts []ast.Node) {
	switch n := node.(type) {
	case *ast.BinaryNode:
		if n.Operator == "and" || n.Operator == "&&" {
			return append(operandsOfAnd(n.Left), operandsOfAnd(n.Right)...)
		}
	case *ast.VariableDeclaratorNode:
		for _, part := range operandsOfAnd(n.Expr) {
			if ast.Find(part, func(use ast.Node) bool { return isVariable(use, n.Name) }) != nil {
				part = &ast.VariableDeclaratorNode{Name: n.Name, Value: n.Value, Expr: part}
			}
			parts = append(parts, part)
		}
		return parts
	case *ast.PredicateNode:
		for _, part := range operandsOfAnd(n.Node) {
			parts = append(parts, &ast.PredicateNode{Node: part})
		}
		return parts
	case *ast.BuiltinNode:
		if n.Name == "all" && len(n.Arguments) == 2 {
			for _, predicate := range operandsOfAnd(n.Arguments[1]) {
				parts = append(parts, &ast.BuiltinNode{Name: "all", Arguments: []ast.Node{n.Arguments[0], predicate}})
			}
			return parts
		}
	}
	return []ast.Node{node}
}
