package expect

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// nodeNames replaces the strings that name nodes by their ids, and refuses those that could mean two nodes.
type nodeNames struct{ *resolver }

func (r nodeNames) Visit(node *ast.Node) {
	text, isText := (*node).(*ast.StringNode)
	if !isText || r.env.NodeID == nil {
		return
	}
	if slices.Contains(slices.Concat(r.env.Faults, r.env.Flows, r.env.Classes), text.Value) {
		return
	}
	id, problem := r.env.NodeID(text.Value)
	if problem != "" {
		r.fail(text, "'%s' %s", text.Value, problem)
	}
	text.Value = id
}
