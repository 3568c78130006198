package exprsyntax

import "github.com/expr-lang/expr/ast"

// HiddenConjuncts splits a condition at each "and" that a negation, a variable or all(…) hides from Conjuncts.
// The parts are rewritten, and each is in parentheses. It returns nil if they can't be written with the same meaning.
func HiddenConjuncts(condition string) (parts []string) {
	root := Parse(condition)
	if root == nil {
		return nil
	}
	rewrite(&root, simplified)
	for _, part := range operandsOfAnd(root) {
		text := "(" + part.String() + ")"
		if reread := Parse(text); reread == nil || shapeOf(reread) != shapeOf(part) {
			return nil // package expr doesn't promise that a printed tree reads the same
		}
		parts = append(parts, text)
	}
	return parts
}

// shapeOf describes a tree in a way that ignores whether its numbers are written as integers.
func shapeOf(root ast.Node) string {
	rewrite(&root, func(node ast.Node) ast.Node {
		if n, ok := node.(*ast.IntegerNode); ok {
			return &ast.FloatNode{Value: float64(n.Value)}
		}
		return node
	})
	return ast.Dump(root)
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
