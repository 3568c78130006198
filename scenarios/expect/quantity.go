package expect

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"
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
	if other := c.unitOf(other); other != plain && other != unit {
		c.fail(s, "'%s' is %s, but the other operand is %s", s.Value, unitNames[unit], unitNames[other])
	}
	ast.Patch(literal, &ast.FloatNode{Value: value})
	(*literal).SetNature(c.config.NtCache.NatureOf(value))
}

// unitOf returns the unit of a single name, or plain for anything else.
func (c *unitConverter) unitOf(node ast.Node) unit {
	if call, ok := node.(*ast.CallNode); ok {
		if callee, ok := call.Callee.(*ast.IdentifierNode); ok && c.byPath[callee.Value] != nil {
			return c.byPath[callee.Value].unit
		}
	}
	return plain
}

var percentage = regexp.MustCompile(`^-?[0-9]+(\.[0-9]+)?%$`)

var days = regexp.MustCompile(`^((?:[0-9]+|[0-9]{1,3}(?:,[0-9]{3})+)(?:\.[0-9]+)?)d(.*)$`)

// parseQuantity parses a duration (in ns) or a percentage (as a ratio). For any other
// text the unit is plain.
func parseQuantity(text string) (float64, unit) {
	text = strings.NewReplacer(" ", "", "\u00a0", "", "min", "m").Replace(text)
	if m := days.FindStringSubmatch(text); m != nil {
		n, _ := strconv.ParseFloat(strings.ReplaceAll(m[1], ",", ""), 64) // it has only digits
		rest, err := time.ParseDuration("0s" + m[2])
		if err != nil {
			return 0, plain
		}
		return float64(n*float64(24*time.Hour)) + float64(rest), duration
	}
	if percentage.MatchString(text) {
		v, err := strconv.ParseFloat(text[:len(text)-1]+"e-2", 64) // rounds only once
		if err != nil {
			return 0, plain
		}
		return v, ratio
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		return 0, plain
	}
	return float64(d), duration
}
