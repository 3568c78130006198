// Package exprsyntax reads the syntax of expressions, without a scenario.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package exprsyntax

import (
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/parser/lexer"
)

// Use is an occurrence of a name in an expression.
type Use struct {
	Name string // without arguments and indices, such as node().up
	Text string // with its arguments and indices, such as node('a').up

	// If the name is compared with a plain number, these describe the comparison with the name on its left.
	Operator string
	Number   float64
}

// Mirrored maps each comparison to the one that holds when its sides are swapped.
var Mirrored = map[string]string{"==": "==", "!=": "!=", "<": ">", "<=": ">=", ">": "<", ">=": "<="}

// compareWith records a comparison if its other side is a plain number.
func (u *Use) compareWith(operator string, other ast.Node) {
	switch number := other.(type) {
	case *ast.IntegerNode:
		u.Operator, u.Number = operator, float64(number.Value)
	case *ast.FloatNode:
		u.Operator, u.Number = operator, number.Value
	}
}

// UsesIn returns the names that an expression reads, in order, or nil if it can't be parsed.
func UsesIn(expression string) []Use { return UsesOf(Parse(expression)) }

// NameOf returns the Name of a node that is one use, such as route(#, 'a').up, or else "".
func NameOf(node ast.Node) string {
	if uses := UsesOf(node); len(uses) > 0 && uses[0].Text == textOf(node) {
		return uses[0].Name
	}
	return ""
}

func textOf(node ast.Node) string { return strings.ReplaceAll(node.String(), `"`, "'") }

// UsesOf is UsesIn for a part of an expression.
func UsesOf(root ast.Node) []Use {
	var uses []Use
	var variables []string
	index := map[ast.Node]int{} // in uses
	begin := func(node ast.Node, name string) {
		index[node] = len(uses)
		uses = append(uses, Use{Name: name, Text: name})
	}
	extend := func(node, prefix ast.Node, suffix string) {
		if i, ok := index[prefix]; ok {
			index[node] = i
			uses[i].Name += suffix
			uses[i].Text = textOf(node)
		}
	}
	walk(root, func(node ast.Node) {
		switch n := node.(type) {
		case *ast.IdentifierNode:
			begin(n, n.Value)
		case *ast.CallNode:
			extend(n, n.Callee, "()")
		case *ast.MemberNode:
			if call, ok := n.Node.(*ast.BuiltinNode); ok && call.Name == "last" {
				begin(call, "last()")
			}
			if key, ok := n.Property.(*ast.StringNode); ok {
				extend(n, n.Node, "."+key.Value)
			} else {
				extend(n, n.Node, "[]")
			}
		case *ast.BinaryNode:
			swapped, isComparison := Mirrored[n.Operator]
			if i, ok := index[n.Left]; ok && isComparison {
				uses[i].compareWith(n.Operator, n.Right)
			}
			if i, ok := index[n.Right]; ok && isComparison {
				uses[i].compareWith(swapped, n.Left)
			}
		case *ast.VariableDeclaratorNode:
			variables = append(variables, n.Name)
		}
	})
	return slices.DeleteFunc(uses, func(use Use) bool {
		return slices.Contains(variables, use.Name[:strings.IndexAny(use.Name+".", ".[(")])
	})
}

// Walk visits the nodes of an expression, children first, if it can be parsed.
func Walk(expression string, visit Visitor) { walk(Parse(expression), visit) }

func walk(root ast.Node, visit Visitor) {
	if root != nil {
		ast.Walk(&root, visit)
	}
}

// Parse returns the syntax tree of an expression, or nil if it can't be parsed.
func Parse(expression string) ast.Node {
	tree, err := parser.Parse(FloatLargeIntegers(expression))
	if err != nil {
		return nil
	}
	return tree.Node
}

// Visitor adapts a function to ast.Visitor.
type Visitor func(ast.Node)

// Visit implements ast.Visitor.
func (v Visitor) Visit(node *ast.Node) { v(*node) }

// FloatLargeIntegers writes integer literals of 2³¹ and more as floats, which all numbers
// become anyway. Package expr parses integers into an int, so it would refuse them on
// 32-bit machines. Text that can't be parsed is returned unchanged, for the compiler to
// report.
func FloatLargeIntegers(text string) string {
	tokens, err := lexer.Lex(file.NewSource(text))
	if err != nil {
		return text
	}
	var b strings.Builder
	runes, done := []rune(text), 0
	for _, t := range tokens {
		if t.Kind != lexer.Number {
			continue
		}
		if n, err := strconv.ParseInt(strings.ReplaceAll(t.Value, "_", ""), 10, 64); err == nil && n >= 1<<31 {
			b.WriteString(string(runes[done:t.To]) + ".0")
			done = t.To
		}
	}
	b.WriteString(string(runes[done:]))
	return b.String()
}
