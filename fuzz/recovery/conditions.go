package recovery

import (
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// role says which runs with generated faults judge a condition. The stage WithoutFaults judges them all.
type role uint8

const (
	safety   role = iota // the stage DuringFaults
	total                // the end of that stage, since the extra time would miss what it counts
	liveness             // the stage AfterFaults
	moment               // none, since it describes what the scenario itself brings about
	unfair               // none, although it is a liveness check; the campaign is therefore vacuous
)

// condition is an operand of an expression's outermost "and".
type condition struct {
	expectation int    // index in the scenario
	text        string // as the user wrote it
	check       string // what the stage of its role evaluates
	role        role
	why         string // the reason for the role total or unfair
}

// divide returns the conditions of one expectation.
func divide(s *schema.Scenario, index int) (all []condition) {
	x := &s.Expects[index]
	for _, text := range Conditions(*effective.Expression(x)) {
		c := condition{expectation: index, text: text, check: text, role: roleOf(s, x, text)}
		if c.role == liveness {
			c.check = withoutDeadline(text)
			if x.While != "" {
				c.check = "(not (" + x.While + ") or (" + c.check + "))"
			}
			if c.why = doubtAboutCondition(s, x, c.check); c.why != "" {
				c.role = unfair
			}
		}
		all = append(all, c)
	}
	return all
}

func roleOf(s *schema.Scenario, x *schema.Expect, text string) role {
	needsOneInstant := x.Eventually != "" || x.Within != ""
	switch {
	case effective.FollowsAllFaults(x, s.Faults): // it allows for the faults itself
		return safety
	case showsAdversity(text):
		return moment
	case forbidsHarm(text):
		return safety
	case needsOneInstant && slices.ContainsFunc(Conditions(*effective.Expression(x)), picksMoment):
		return moment
	case asksForService(withoutDeadline(text)):
		if (x.Always != "" || x.Stays != "") && reads(text, "trust") { // trust and blocks must survive faults
			return safety
		}
		if reads(x.While, "fault()") && picksMoment(x.While) {
			return moment
		}
		return liveness
	case !hasLivenessForm(x):
		return safety
	case reads(text, "fault()", "envelope."):
		return moment
	}
	return liveness
}

func hasLivenessForm(x *schema.Expect) bool {
	return x.Eventually != "" || x.Within != "" || x.Settles != ""
}

// reads reports whether a condition has a name that begins with one of the prefixes.
func reads(text string, prefixes ...string) bool {
	return slices.ContainsFunc(exprsyntax.UsesIn(text), func(use exprsyntax.Use) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(use.Name, prefix) })
	})
}

// picksMoment reports whether a condition holds only during a fault, or at the event of an envelope.
func picksMoment(text string) bool {
	_, isNegated := exprsyntax.Normalized(text).(*ast.UnaryNode)
	needsFault := reads(text, "fault()") && !isNegated && !asksForService(text)
	return reads(text, "envelope.") || needsFault
}

// showsAdversity reports whether a condition only asks that a node is down, or that a lie or a drop occurred.
func showsAdversity(text string) bool {
	if negation, ok := exprsyntax.Normalized(text).(*ast.UnaryNode); ok {
		return len(exprsyntax.UsesIn(text)) == 1 && reads(negation.Node.String(), "node().up")
	}
	return boundedName(text, ">", ">=", "!=") != "" && reads(text, "claims.false_received", "trust.judged_lies", "drops.")
}

// backlogs are the metrics of work that is still to be done. They fall again when the mesh recovers.
var backlogs = []string{"memory.behind", "store.held"}

// forbidsHarm reports whether a condition may limit mistakes, losses or costs of the whole run.
func forbidsHarm(text string) bool {
	isHarm := func(use exprsyntax.Use) bool {
		row := metricdef.OfName(use.Name)
		recovers := row.Service != metricdef.NoService || strings.HasPrefix(use.Name, "last(") || slices.Contains(backlogs, use.Name)
		return row.Good == metricdef.Lower && !recovers
	}
	demandsIt := boundedName(text, ">", ">=") != ""
	return !demandsIt && !asksForService(text) && slices.ContainsFunc(exprsyntax.UsesIn(withoutDeadline(text)), isHarm)
}

// reachedAt maps the times that trust took to the state that it then reached.
var reachedAt = map[string]string{"trust.converged_at_ns": "trust.converged", "trust.distrust_ns.max": "trust.missed_liars == 0"}

// withoutDeadline replaces a limit on such a time, which is a deadline like the key by, with the state.
func withoutDeadline(text string) string {
	if state, ok := reachedAt[boundedName(text, "<", "<=")]; ok {
		return state
	}
	return text
}

// boundedName returns the name that a condition compares with a fixed limit by one of the operators, or "".
func boundedName(text string, operators ...string) string {
	comparison, ok := exprsyntax.Normalized(text).(*ast.BinaryNode)
	if !ok || exprsyntax.Mirrored[comparison.Operator] == "" {
		return ""
	}
	if isFixed(comparison.Left) {
		comparison = exprsyntax.Swapped(comparison)
	}
	if !isFixed(comparison.Right) || !slices.Contains(operators, comparison.Operator) {
		return ""
	}
	return exprsyntax.NameOf(comparison.Left)
}
