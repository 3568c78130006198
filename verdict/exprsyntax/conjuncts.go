package exprsyntax

import (
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser/lexer"
)

// Conjuncts splits an expression at its outermost "and"s. The parts keep the user's spelling.
func Conjuncts(expression string) []string {
	root, ok := Parse(expression).(*ast.BinaryNode)
	tokens, err := lexer.Lex(file.NewSource(expression))
	isConjunction := ok && (root.Operator == "and" || root.Operator == "&&")
	if err != nil || !isConjunction {
		return []string{expression}
	}
	var parts []string
	runes, first, depth := []rune(expression), 0, 0
	for i, t := range tokens {
		isAnd := t.Is(lexer.Operator, "and", "&&") && !isKey(tokens, i)
		switch {
		case t.Is(lexer.Bracket, "(", "[", "{"):
			depth++
		case t.Is(lexer.Bracket):
			depth--
		case t.Is(lexer.EOF), depth == 0 && isAnd:
			parts = append(parts, string(runes[tokens[first].From:tokens[i-1].To]))
			first = i + 1
		}
	}
	if len(parts) == 1 { // the "and" is in parentheses, or stands for a chain such as 0 < x < 1
		inner, isOpened := strings.CutPrefix(parts[0], "(")
		inner, isClosed := strings.CutSuffix(inner, ")")
		if !isOpened || !isClosed || Parse(inner) == nil {
			return parts
		}
		parts[0] = inner
	}
	var all []string
	for _, part := range parts {
		all = append(all, Conjuncts(part)...)
	}
	return all
}

// isKey reports whether a token follows a dot, as in traffic.flows.and.
func isKey(tokens []lexer.Token, i int) bool {
	return i > 0 && tokens[i-1].Is(lexer.Operator, ".", "?.")
}
