package expect

import "github.com/expr-lang/expr/ast"

const scaledRatio = "compares a value that is multiplied by 100 with a percentage, but '99%' means 0.99; " +
	"remove the factor 100, or write a plain number if you mean it"

// scale describes the constant factors of a value.
type scale struct {
	hundreds   int  // multiplications by 100, minus divisions by 100
	percentage bool // a percentage is one of its factors or terms
}

// exceeds reports whether a value was converted to percent, unlike the percentage that it is compared with.
func (s scale) exceeds(other scale) bool {
	inPercent := s.hundreds > 0 && !s.percentage
	otherIsFraction := other.percentage && other.hundreds <= 0
	return inPercent && otherIsFraction
}

// scaleCheck finds comparisons such as traffic.availability * 100 > '99%'.
type scaleCheck struct {
	vocabularyCheck
	scales map[ast.Node]scale // of the nodes visited so far; operands come before their operators
}

func (c scaleCheck) Visit(node *ast.Node) {
	c.scales[*node] = c.scaleOf(*node)
	if n, ok := (*node).(*ast.BinaryNode); ok && comparisons[n.Operator] != nil {
		left, right := c.scales[n.Left], c.scales[n.Right]
		if left.exceeds(right) || right.exceeds(left) {
			c.noteMisreading("scaled_ratio", scaledRatio)
		}
	}
}

func (c scaleCheck) scaleOf(node ast.Node) scale {
	if u, hasUnit := c.literals[node]; hasUnit {
		return scale{percentage: u == ratio}
	}
	switch n := node.(type) {
	case *ast.IdentifierNode, *ast.PointerNode:
		return c.scales[c.bound[n]]
	case *ast.PredicateNode:
		return c.scales[n.Node]
	case *ast.ConditionalNode:
		return c.largest(n.Exp1, n.Exp2)
	case *ast.BuiltinNode:
		if isAmong(n.Name, "min max mean median sum map abs int float round floor ceil") {
			return c.largest(n.Arguments...)
		}
	case *ast.BinaryNode:
		left, right := c.factor(n.Left), c.factor(n.Right)
		switch n.Operator {
		case "*":
			return scale{left.hundreds + right.hundreds, left.percentage || right.percentage}
		case "/":
			return scale{left.hundreds - right.hundreds, left.percentage}
		case "+", "-":
			return c.largest(n.Left, n.Right)
		}
	}
	return scale{}
}

// factor returns the scale of an operand of a product or quotient.
func (c scaleCheck) factor(node ast.Node) scale {
	node = c.valueOf(node)
	_, hasUnit := c.literals[node]
	if value, _ := literalNumber(node); value == 100 && !hasUnit {
		return scale{hundreds: 1}
	}
	return c.scales[node]
}

// largest returns the scale of a sum of values, or of a choice among them.
func (c scaleCheck) largest(values ...ast.Node) (s scale) {
	for _, v := range values {
		s.hundreds = max(s.hundreds, c.scales[v].hundreds)
		s.percentage = s.percentage || c.scales[v].percentage
	}
	return s
}
