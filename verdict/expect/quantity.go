package expect

import (
	"math"
	"math/big"
	"strings"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/text/units"
)

// unitConverter converts strings with units to numbers where they meet a number: '40ms'
// to ns, '1%' to 0.01. Strings that meet strings remain strings.
type unitConverter struct{ *resolver }

// sameTypeOperators lists the operators whose sides must have the same type.
var sameTypeOperators = map[string]bool{
	"==": true, "!=": true, "<": true, "<=": true, ">": true, ">=": true,
	"+": true, "-": true, "*": true, "/": true, "%": true,
}

func (c *unitConverter) Visit(node *ast.Node) {
	n, ok := (*node).(*ast.BinaryNode)
	if !ok {
		return
	}
	if sameTypeOperators[n.Operator] {
		c.coerce(&n.Left, n.Right)
		c.coerce(&n.Right, n.Left)
	}
}

// coerce converts a string literal if the other side is a number.
func (c *unitConverter) coerce(literal *ast.Node, other ast.Node) {
	s, ok := (*literal).(*ast.StringNode)
	if !ok || other.Nature().IsString() {
		return
	}
	value, unit := parseQuantity(s.Value)
	if unit == plain {
		if other.Nature().IsNumber() {
			c.fail(s, "'%s' is neither a duration such as '40ms' nor a percentage such as '1%%'", s.Value)
		}
		return
	}
	if other := c.unitOf(other); other != plain && other != unit && !isBareZero(s.Value) {
		c.fail(s, "'%s' is %s, but the other operand is %s", s.Value, unitNames[unit], unitNames[other])
	}
	ast.Patch(literal, &ast.FloatNode{Value: value})
	(*literal).SetNature(c.config.NtCache.NatureOf(value))
	if value != 0 { // zero is the same in every unit
		c.literals[*literal] = unit
	}
}

func isBareZero(text string) bool { return strings.Trim(text, " +-0.") == "" }

// unitOf returns the unit of a single name, or plain for anything else.
func (c *unitConverter) unitOf(node ast.Node) unit {
	if call, ok := node.(*ast.CallNode); ok {
		if callee, ok := call.Callee.(*ast.IdentifierNode); ok && c.byPath[callee.Value] != nil {
			return c.byPath[callee.Value].unit
		}
	}
	return plain
}

// parseQuantity parses a duration (in ns) or a percentage (as a ratio). For any other
// text the unit is plain.
func parseQuantity(text string) (float64, unit) {
	text = strings.Join(strings.Fields(text), "") // digits may be grouped, as in '1 500 ms'
	if ns, err := units.Time.Rat(text); err == nil {
		value, _ := new(big.Int).Quo(ns.Num(), ns.Denom()).Float64()
		return finiteQuantity(value, duration)
	}
	if billionths, err := units.Ratio.Rat(text); err == nil {
		value, _ := billionths.Quo(billionths, big.NewRat(1e9, 1)).Float64()
		return finiteQuantity(value, ratio)
	}
	return 0, plain
}

// finiteQuantity refuses a quantity that overflowed, since every value would be below it.
func finiteQuantity(value float64, u unit) (float64, unit) {
	if math.Abs(value) > 1e308 {
		return 0, plain
	}
	return value, u
}
