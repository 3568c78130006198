package expect

import (
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
)

const mixedUnits = "compares a duration with a value that has no unit, so '1s' counts as 1000000000; " +
	"write a plain number, or multiply the value by its unit, as in x * '1s'"

// dimensions follows units through an expression. It converts the durations that meet seconds, and notes
// those that meet a value without a unit.
type dimensions struct {
	*resolver
	variables map[string]unit // including #
}

// of returns the unit of a value, or of the elements of a list.
func (d dimensions) of(node ast.Node) unit {
	switch n := node.(type) {
	case *ast.IntegerNode, *ast.FloatNode:
		if u, ok := d.literals[n]; ok {
			return u
		}
		return bare
	case *ast.IdentifierNode, *ast.PointerNode:
		if u, ok := d.variables[n.String()]; ok {
			return u
		}
	case *ast.VariableDeclaratorNode:
		d.variables[n.Name] = d.of(n.Value)
		return d.of(n.Expr)
	case *ast.UnaryNode:
		return d.of(n.Node)
	case *ast.PredicateNode:
		return d.of(n.Node)
	case *ast.MemberNode:
		return d.of(n.Node)
	case *ast.SliceNode:
		return d.of(n.Node)
	case *ast.ArrayNode:
		return d.unify(pointersTo(n.Nodes)...)
	case *ast.ConditionalNode:
		d.of(n.Cond)
		return d.unify(&n.Exp1, &n.Exp2)
	case *ast.BinaryNode:
		return d.ofOperator(n)
	case *ast.BuiltinNode:
		return d.ofFunction(n)
	case *ast.CallNode:
		return d.ofName(n)
	}
	return derived
}

func (d dimensions) ofName(call *ast.CallNode) unit {
	path := call.Callee.String()
	i := slices.IndexFunc(d.names, func(n *name) bool { return n.path == path })
	if i < 0 { // asInteger
		return d.unify(pointersTo(call.Arguments)...)
	}
	n := d.names[i]
	if n.call == nil || !n.call.reports() {
		return n.unit
	}
	ofCommand := slices.Contains(d.env.Commands, n.args[0]) || n.computed && len(d.env.Commands) > 0
	switch report := n.args[1]; {
	case report == "idle" && ofCommand:
		return seconds
	case strings.HasSuffix(report, "_ns"):
		return duration
	}
	return plain
}

func (d dimensions) ofFunction(n *ast.BuiltinNode) unit {
	if len(n.Arguments) == 0 || isAmong(n.Name, "min max mean median concat") {
		return d.unify(pointersTo(n.Arguments)...)
	}
	outer, first := d.variables["#"], d.of(n.Arguments[0])
	last := first
	for _, argument := range n.Arguments[1:] {
		d.variables["#"] = first
		last = d.of(argument)
	}
	d.variables["#"] = outer
	switch n.Name {
	case "len", "count":
		return plain
	case "map", "sum":
		return last
	case "reduce", "all", "any", "one", "none":
		return derived
	}
	return first
}

func (d dimensions) ofOperator(n *ast.BinaryNode) unit {
	if n.Operator != "*" && n.Operator != "/" {
		u := d.unify(&n.Left, &n.Right)
		if comparisons[n.Operator] != nil {
			return derived
		}
		return u
	}
	left, right := d.of(n.Left), d.of(n.Right)
	byHand := left == bare && isUnitFactor(n.Left) || right == bare && isUnitFactor(n.Right)
	switch {
	case byHand, left == derived, right == derived:
		return derived
	case n.Operator == "/" && right.isTime() && !left.isTime():
		return derived
	case n.Operator == "/" && right.isTime():
		d.reconcile([]unit{left, right}, &n.Left, &n.Right)
		return plain
	case left == bare, right == duration, right == seconds && left != duration:
		return right
	}
	return left
}

func (u unit) isTime() bool { return u == duration || u == seconds }

// isUnitFactor reports whether a factor may convert between units of time, as in idle * 1e9.
func isUnitFactor(n ast.Node) bool {
	factor, _ := strconv.ParseFloat(n.String(), 64) // 0 unless it is a literal
	return slices.Contains([]float64{1e-9, 1e-6, 1e-3, 1e3, 1e6, 1e9}, factor)
}

// unify returns the unit of values that should have the same one.
func (d dimensions) unify(values ...*ast.Node) unit {
	units := make([]unit, len(values))
	for i, v := range values {
		units[i] = d.of(*v)
	}
	return d.reconcile(units, values...)
}

// reconcile is unify for values whose units are known.
func (d dimensions) reconcile(units []unit, values ...*ast.Node) unit {
	for i, v := range values {
		switch {
		case units[i] != duration:
		case slices.Contains(units, seconds) && !(*v).Nature().IsArray():
			ast.Patch(v, &ast.BinaryNode{Operator: "/", Left: *v, Right: &ast.FloatNode{Value: 1e9}})
		case slices.Contains(units, seconds), slices.Contains(units, plain), slices.Contains(units, ratio):
			if !d.set.numeric { // a formula may weigh unlike values on purpose
				d.noteMisreading("mixed_units", mixedUnits)
			}
		}
	}
	for _, u := range []unit{seconds, duration, derived, plain, ratio} {
		if slices.Contains(units, u) {
			return u
		}
	}
	return bare
}

func pointersTo(nodes []ast.Node) (all []*ast.Node) {
	for i := range nodes {
		all = append(all, &nodes[i])
	}
	return all
}
