package expect

import (
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"meshsim/verdict/exprsyntax"
)

// onlyAccounts reports whether a condition reads traffic.delivered only to add drops to it, as that
// of an imported scenario does. Such a sum is the same however many messages are dropped.
func (c *condition) onlyAccounts() bool {
	const delivered = "traffic.delivered"
	if !strings.Contains(c.source, delivered) {
		return false
	}
	tree, err := parser.Parse(c.source) // c.root no longer has the names
	if err != nil {
		return false
	}
	addsDrops := func(a, b ast.Node) bool { return a.String() == delivered && strings.HasPrefix(b.String(), "drops.") }
	reads, sums := 0, 0
	ast.Walk(&tree.Node, exprsyntax.Visitor(func(node ast.Node) {
		switch n := node.(type) {
		case *ast.MemberNode:
			if n.String() == delivered {
				reads++
			}
		case *ast.BinaryNode:
			if n.Operator == "+" && (addsDrops(n.Left, n.Right) || addsDrops(n.Right, n.Left)) {
				sums++
			}
		}
	}))
	return sums > 0 && sums == reads
}
