package exprsyntax

import (
	"fmt"
	"testing"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestComparisonsAreSolved(t *testing.T) {
	for text, want := range map[string]string{
		"1 - x == 0":        "x == 1.0",
		"1 - x <= '25%'":    "x >= 0.75",
		"100 * x >= 99":     "x >= 0.99",
		"3 < x + 1":         "x > 2.0",
		"x - y > 0":         "x > y",
		"2 * x + 1 < y + 1": "x < 0.5 * y",
		"x + 1 < y":         "x + 1 < y",
		"0 * x < 1":         "0 * x < 1",
	} {
		assert.Equal(t, want, Normalized(text).String(), text)
	}
}

// All factors and divisors are powers of two, and all other numbers are small. No operation rounds, so the two
// spellings must agree even where the sides of a comparison are equal.
func TestNormalizedKeepsTheValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const conditionsPerExample = 20 // most rules apply only to a few shapes
		for range conditionsPerExample {
			text := drawCondition(t, rapid.IntRange(0, 2).Draw(t, "depth"))
			normal := Normalized(text)
			require.NotNil(t, normal, text)
			before := evaluator(t, text)
			after := evaluator(t, parenthesized(normal))
			for range 12 {
				values := map[string]any{"x": drawNumber(t), "y": drawNumber(t), "z": drawPowerOfTwo(t)}
				if want := before(values); after(values) != want {
					t.Fatalf("%s is %v for %v, but %s is not", text, want, values, normal)
				}
			}
		}
	})
}

func evaluator(t *rapid.T, text string) func(values map[string]any) bool {
	program, err := expr.Compile(text, expr.Optimize(false))
	require.NoError(t, err)
	return func(values map[string]any) bool {
		result, err := expr.Run(program, values)
		require.NoError(t, err)
		return result.(bool)
	}
}

// parenthesized prints a tree with its exact grouping, which String doesn't keep in x * (y / z).
func parenthesized(root ast.Node) string {
	rewrite(&root, func(node ast.Node) ast.Node {
		if _, isOperation := node.(*ast.BinaryNode); isOperation {
			return &ast.BuiltinNode{Arguments: []ast.Node{node}} // a call without a name
		}
		return node
	})
	return root.String()
}

func drawNumber(t *rapid.T) float64 { return float64(rapid.IntRange(-3, 3).Draw(t, "number")) }

func drawPowerOfTwo(t *rapid.T) float64 {
	return rapid.SampledFrom([]float64{1, -1, 2, -2, 0.5, -0.5}).Draw(t, "power of two")
}

// drawShape picks uniformly, whereas rapid prefers the first elements of a list.
func drawShape(t *rapid.T, shapes ...string) string {
	return rapid.Permutation(shapes).Draw(t, "shapes")[0]
}

func drawCondition(t *rapid.T, depth int) string {
	if depth == 0 {
		return drawComparison(t)
	}
	shape := drawShape(t,
		"not (A)", "!(A)", "(A) and (B)", "(A) or (B)", "not ((A) && (B))", "not ((A) || (B))",
		"(A) == true", "(A) != true", "false == (A)", "false != (A)", "(A) ? true : false", "(A) ? false : true",
		"none([x, y], # < T)", "not all([x, y], # <= T)", "any([x, y], not (# == T))", "(let V = T; not (V > 1))",
	)
	return expand(shape, func(symbol rune) any {
		switch symbol {
		case 'T':
			return drawTerm(t, 1)
		case 'V':
			return fmt.Sprint("v", depth)
		}
		return drawCondition(t, depth-1)
	})
}

func drawComparison(t *rapid.T) string {
	offset := drawNumber(t)
	shape := drawShape(t, "T O N", "N O T", "T O T", "T - T O 0", "T + C O T + C")
	return expand(shape, func(symbol rune) any {
		switch symbol {
		case 'O':
			return drawShape(t, "==", "!=", "<", "<=", ">", ">=")
		case 'N':
			return drawNumber(t)
		case 'C':
			return offset
		}
		return drawTerm(t, rapid.IntRange(0, 2).Draw(t, "depth"))
	})
}

func drawTerm(t *rapid.T, depth int) string {
	if depth == 0 {
		return drawShape(t, "x", "y")
	}
	shape := drawShape(t,
		"(-T)", "(T + N)", "(N - T)", "(T + T)", "(T - T)", "(P * T)", "(T * P)", "(T / P)", "(0 * T)",
		"((P * T) * (P * T))", "(T / (P * z))", "abs(T)",
	)
	return expand(shape, func(symbol rune) any {
		switch symbol {
		case 'N':
			return drawNumber(t)
		case 'P':
			return drawPowerOfTwo(t)
		}
		return drawTerm(t, depth-1)
	})
}

// expand replaces each capital letter of a shape.
func expand(shape string, replace func(symbol rune) any) (text string) {
	for _, symbol := range shape {
		if 'A' <= symbol && symbol <= 'Z' {
			text += fmt.Sprint(replace(symbol))
		} else {
			text += string(symbol)
		}
	}
	return text
}
