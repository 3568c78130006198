package expect

import (
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"meshsim/verdict/exprsyntax"
)

// A string that is compared with something that can never be that string makes != true
// and == false, whatever happens in the run. This file finds such strings by following
// values through lists, predicates and variables.

// vocabulary is the set of strings that a value can be.
type vocabulary struct {
	of    string // "node", "type", or the name of a call with words
	words []string
}

// source describes where a string, or the strings in a list, come from.
type source struct {
	vocabulary *vocabulary // nil if it is not known
	literals   []*ast.StringNode
}

// vocabularyCheck reports names that never exist, and order comparisons of claim states.
type vocabularyCheck struct {
	*resolver
	bound map[ast.Node]ast.Node // the list of each #, and the value of each variable
}

func (r *resolver) checkVocabulary(root *ast.Node) {
	c := vocabularyCheck{r, map[ast.Node]ast.Node{}}
	ast.Walk(root, exprsyntax.Visitor(c.bind))
	ast.Walk(root, exprsyntax.Visitor(c.check))
	ast.Walk(root, exprsyntax.Visitor(c.findMisreading))
	ast.Walk(root, scaleCheck{c, map[ast.Node]scale{}})
	if r.isCheck {
		c.findFixedComparisons(*root)
	}
}

// bind records what # and variables stand for. Inner scopes are visited first.
func (c vocabularyCheck) bind(node ast.Node) {
	bindIn := func(scope *ast.Node, value ast.Node, refers func(ast.Node) bool) {
		ast.Walk(scope, exprsyntax.Visitor(func(n ast.Node) {
			if c.bound[n] == nil && refers(n) {
				c.bound[n] = value
			}
		}))
	}
	switch n := node.(type) {
	case *ast.BuiltinNode:
		if aggregates[n.Name] != nil && len(n.Arguments) > 1 {
			bindIn(&n.Arguments[1], n.Arguments[0], func(use ast.Node) bool {
				p, ok := use.(*ast.PointerNode)
				return ok && p.Name == ""
			})
		}
	case *ast.VariableDeclaratorNode:
		bindIn(&n.Expr, n.Value, func(use ast.Node) bool {
			id, ok := use.(*ast.IdentifierNode)
			return ok && id.Value == n.Name
		})
	}
}

// selectors are the functions that return elements of their first argument.
var selectors = strings.Fields("filter find findLast first last get take sort sortBy reverse uniq")

func (c vocabularyCheck) source(node ast.Node) (s source) {
	if value := c.bound[node]; value != nil {
		return c.source(value)
	}
	switch n := node.(type) {
	case *ast.StringNode:
		s.literals = []*ast.StringNode{n}
	case *ast.ArrayNode:
		for _, e := range n.Nodes {
			if literal, ok := e.(*ast.StringNode); ok {
				s.literals = append(s.literals, literal)
			}
		}
	case *ast.IdentifierNode:
		if slices.Contains(nodeLists, n.Value) {
			s.vocabulary = &vocabulary{"node", c.env.Nodes}
		}
	case *ast.PredicateNode:
		return c.source(n.Node)
	case *ast.MemberNode:
		s.vocabulary = c.source(n.Node).vocabulary
	case *ast.BuiltinNode:
		if n.Name == "map" {
			s.vocabulary = c.source(n.Arguments[1]).vocabulary
		} else if slices.Contains(selectors, n.Name) {
			s.vocabulary = c.source(n.Arguments[0]).vocabulary // a filter may remove literals
		}
	case *ast.CallNode:
		s.vocabulary = c.vocabularyOf(c.nameOf(n))
	}
	return s
}

// nameOf returns the name that a resolved call reads, or nil.
func (r *resolver) nameOf(call *ast.CallNode) *name {
	callee, ok := call.Callee.(*ast.IdentifierNode)
	if i := slices.IndexFunc(r.names, func(n *name) bool { return ok && n.path == callee.Value }); i >= 0 {
		return r.names[i]
	}
	return nil
}

func (c vocabularyCheck) vocabularyOf(n *name) *vocabulary {
	switch {
	case n == nil:
	case n.path == "envelope.origin":
		return &vocabulary{"node", c.env.Nodes}
	case n.path == "envelope.destination":
		return &vocabulary{"node", append(slices.Clip(c.env.Nodes), "*")}
	case n.path == "envelope.type" && c.env.Types != nil:
		return &vocabulary{"type", c.env.Types}
	case n.call != nil && n.call.words != nil:
		v := &vocabulary{of: n.call.name}
		for _, w := range n.call.words {
			v.words = append(v.words, w.(string))
		}
		return v
	}
	return nil
}

func (c vocabularyCheck) check(node ast.Node) {
	switch n := node.(type) {
	case *ast.CallNode:
		name := c.nameOf(n)
		for i := 0; name != nil && i < len(n.Arguments); i++ {
			if of := name.call.of[i]; !of.open() {
				c.match(&vocabulary{argumentNames[of], c.named(of)}, c.source(n.Arguments[i]).literals)
			}
		}
	case *ast.BinaryNode:
		if comparisons[n.Operator] == nil {
			return
		}
		left, right := c.source(n.Left), c.source(n.Right)
		ordered := strings.ContainsAny(n.Operator, "<>")
		for _, pair := range [][2]source{{left, right}, {right, left}} {
			switch v := pair[0].vocabulary; {
			case v == nil:
			case ordered && v.of == "claim":
				c.fail(n, "claim states have no order: use ==, != or in")
			case !ordered || v.of == "trust":
				c.match(v, pair[1].literals)
			}
		}
	}
}

// match reports the literals that are not in a vocabulary.
func (c vocabularyCheck) match(v *vocabulary, literals []*ast.StringNode) {
	for _, s := range literals {
		if slices.Contains(v.words, s.Value) {
			continue
		}
		hint := c.env.didYouMean("", s.Value, v.words)
		switch v.of {
		case "type": // no error, since Go code may be added to a scenario after it was loaded
			c.unknownType = "nothing in the scenario sends the type '" + s.Value + "'" + hint
		case "trust", "claim":
			c.fail(s, "%s(…) is never '%s'%s; allowed: '%s'", v.of, s.Value, hint, strings.Join(v.words, "' '"))
		default:
			c.fail(s, "no %s '%s'%s", v.of, s.Value, hint)
		}
	}
}
