package expect

import (
	"errors"
	"fmt"
	"unicode/utf8"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/parser/lexer"
)

// Limits of the text of an expression. budget.go has those of an evaluation, and
// docs/start/limits.md states both.
const (
	maxLength = 100_000 // characters
	maxDepth  = 100     // brackets inside brackets
	maxTerms  = 10_000
)

// checkText refuses a text that could exhaust the stack of the parser. It leaves syntax
// errors to the parser.
func checkText(text string) error {
	if n := utf8.RuneCountInString(text); n > maxLength {
		return &limitError{fmt.Sprintf("too long: %d characters; allowed: %d", n, maxLength)}
	}
	tokens, depth := lexer.New(), 0
	tokens.Reset(file.NewSource(text))
	for {
		t, err := tokens.Next()
		switch {
		case err != nil || t.Kind == lexer.EOF:
			return nil
		case t.Is(lexer.Bracket, "(", "[", "{"):
			if depth++; depth > maxDepth {
				return &limitError{fmt.Sprintf("nested too deeply; allowed: %d levels of brackets", maxDepth)}
			}
		case t.Is(lexer.Bracket):
			depth--
		}
	}
}

// checkTerms refuses an expression with too many terms. The parser's own count is not
// enough: it shares the b of a < b < c and of b ?: c, so nesting doubles the work of every
// later pass.
func checkTerms(text string, config *conf.Config) (err error) {
	unlimited := *config
	unlimited.MaxNodes = 0
	tree, err := parser.ParseWithConfig(text, &unlimited)
	if err != nil {
		return err
	}
	defer func() {
		if r := recover(); r == errTerms { // a walk has no other way to stop early
			err = errTerms
		} else if r != nil {
			panic(r)
		}
	}()
	ast.Walk(&tree.Node, new(termCounter))
	return nil
}

var errTerms = &limitError{fmt.Sprintf("too many terms; allowed: %d", maxTerms)}

type termCounter int

func (n *termCounter) Visit(*ast.Node) {
	if *n++; *n > maxTerms {
		panic(errTerms)
	}
}

// workEstimate refuses, before the run, an expression whose ranges or nested loops exceed the
// budget unless they end early. A list of unknown length counts as one element.
type workEstimate struct {
	*resolver
	steps map[ast.Node]int64 // of the loops seen so far, including the loops in their predicates
}

func (w *workEstimate) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.BinaryNode:
		if w.length(n) > maxMemory/elementSize {
			w.fail(n, "%v", errMemory)
		}
	case *ast.BuiltinNode:
		if aggregates[n.Name] == nil || len(n.Arguments) < 2 || w.err != nil {
			return
		}
		var inner int64
		ast.Find(n.Arguments[1], func(below ast.Node) bool {
			inner = max(inner, w.steps[below])
			return false
		})
		if w.steps[n] = w.length(n.Arguments[0]) * (1 + inner); w.steps[n] > maxSteps {
			w.fail(n, "%v", errSteps)
		}
	}
}

// length returns the length of a list, or 1 if only the run shows it.
func (w *workEstimate) length(list ast.Node) int64 {
	switch n := list.(type) {
	case *ast.ArrayNode:
		return int64(len(n.Nodes))
	case *ast.IdentifierNode:
		if known, ok := w.set.machine.lists[n.Value].([]any); ok {
			return int64(len(known))
		}
	case *ast.BinaryNode:
		from, fromKnown := literalNumber(n.Left)
		to, toKnown := literalNumber(n.Right)
		if n.Operator == ".." && fromKnown && toKnown {
			return int64(min(max(to-from+1, 0), maxSteps))
		}
	}
	return 1
}

func literalNumber(node ast.Node) (float64, bool) {
	switch n := node.(type) {
	case *ast.IntegerNode:
		return float64(n.Value), true
	case *ast.FloatNode:
		return n.Value, true
	}
	return 0, false
}

// limitError reports that an expression exceeds a limit.
type limitError struct{ message string }

func (e *limitError) Error() string { return e.message }

func isLimit(err error) bool { return errors.As(err, new(*limitError)) }
