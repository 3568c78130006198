package validate

import (
	"slices"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/text/units"
	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
	"meshsim/verdict/exprsyntax"
)

// lintDrainedWindow warns about a window that lies within the drain whenever its expectation must hold.
func lintDrainedWindow(s *schema.Scenario, r *schema.Report, i int) {
	drainStart := s.Duration - s.Measure.Drain
	for _, spec := range expectForms(&s.Expects[i]) {
		var holdsFrom time.Duration
		switch spec.Form {
		case expect.AtEnd:
			holdsFrom = s.Duration
		case expect.Stays:
			holdsFrom = time.Duration(spec.From)
		case expect.Settles:
			holdsFrom = time.Duration(spec.By)
		}
		windows := windowsIn(spec.Expr)
		if len(windows) == 0 || holdsFrom > s.Duration { // the latter is reported already
			continue
		}
		if shortest := slices.Min(windows); holdsFrom-shortest >= drainStart {
			r.Lint("window_in_drain", schema.ElementPath("expect", i)+"."+spec.Form, spec.Expr,
				"measure.drain (%s) covers the window of %s, so no message sent in it counts; "+
					"shorten the drain or lengthen the window",
				schema.FormatDuration(s.Measure.Drain), schema.FormatDuration(shortest))
		}
	}
}

// windowsIn returns the lengths of an expression's windows, such as last('10s').
func windowsIn(expression string) (lengths []time.Duration) {
	exprsyntax.Walk(expression, func(node ast.Node) {
		call, ok := node.(*ast.BuiltinNode)
		if !ok || call.Name != "last" || len(call.Arguments) != 1 {
			return
		}
		text, ok := call.Arguments[0].(*ast.StringNode)
		if !ok {
			return
		}
		if ns, err := units.Time.Parse(strings.ReplaceAll(text.Value, " ", "")); err == nil {
			lengths = append(lengths, time.Duration(ns))
		}
	})
	return lengths
}
