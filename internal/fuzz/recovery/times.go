package recovery

import (
	"time"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/core/exprsyntax"
	"meshsim/internal/core/metricdef"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// longestWindow returns the longest argument of last(…) in a condition, or 0.
func longestWindow(text string) (longest time.Duration) {
	exprsyntax.Walk(text, func(n ast.Node) {
		if call, ok := n.(*ast.BuiltinNode); ok && call.Name == "last" && len(call.Arguments) == 1 {
			longest = max(longest, durationOf(call.Arguments[0]))
		}
	})
	return longest
}

// longestDeadline returns the longest time that a condition may allow a message: a duration in its text,
// or the deadline of a traffic entry.
func longestDeadline(s *scenarios.Scenario, text string) (longest time.Duration) {
	exprsyntax.Walk(text, func(n ast.Node) { longest = max(longest, durationOf(n)) })
	for _, use := range exprsyntax.UsesIn(text) {
		if subject := metricdef.OfName(use.Name).Subject; subject == metricdef.Deadlines || subject == metricdef.RequestDeadlines {
			for _, t := range s.Traffic {
				longest = max(longest, t.Deadline)
			}
		}
	}
	return longest
}

// durationOf returns 0 unless a term is a duration such as '2s'.
func durationOf(term ast.Node) time.Duration {
	if literal, ok := term.(*ast.StringNode); ok {
		if d, err := schema.ParseDuration(literal.Value); err == nil {
			return d
		}
	}
	return 0
}
