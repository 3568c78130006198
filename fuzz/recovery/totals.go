package recovery

import (
	"slices"
	"strings"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// findTotals gives the role total to the liveness checks that need it. PlanOf must first have found no doubt about
// the extra time: without later contacts, no store could make up for one that a fault has taken away.
func (p *Plan) findTotals() {
	var all []condition
	for _, c := range p.conditions {
		asTotal := c
		asTotal.role = total
		switch {
		case c.role != liveness:
			all = append(all, c)
		case countsHandshakes(c.text):
			asTotal.why = "handshakes aren't repeated in the extra time"
			all = append(all, asTotal)
		case countsCarriedBatch(p.scenario, c.text): // the extra time repeats it too, since the faults may all begin after it
			asTotal.why = "sessions or stores must carry traffic that ends early through the faults"
			all = append(all, asTotal, c)
		default:
			all = append(all, c)
		}
	}
	p.conditions = all
	p.chooseExtraTime()
}

func countsHandshakes(text string) bool {
	return slices.Contains([]string{"handshakes.started", "handshakes.completed"}, boundedName(text, ">", ">=", "!="))
}

// countsCarriedBatch reports whether a check counts the arrivals of a batch, and of nothing that an outage must lose.
func countsCarriedBatch(s *schema.Scenario, text string) (found bool) {
	uses := exprsyntax.UsesIn(text)
	for _, t := range s.Traffic {
		countsIt := func(use exprsyntax.Use) bool { return counts(use.Name, &t) && countsArrivals(use.Name) }
		if !slices.ContainsFunc(uses, countsIt) {
			continue
		}
		if !isCarried(s, &t) {
			return false
		}
		stop, stops := stopOf(&t, s.Duration)
		found = found || stops && stop <= s.Duration*3/5 // a later stop only lets the last messages arrive
	}
	return found
}

// isCarried reports whether sessions or stores carry a traffic entry. They exist to bring its messages through an outage.
func isCarried(s *schema.Scenario, t *schema.Traffic) bool {
	return s.Session.Enabled && validate.UsesSessions(*t) || effective.Strategy(s).Stores
}

// countsArrivals reports whether a name says how many messages of the whole run got through.
// An outage affects a latency or a window in any mesh, so these wait for the extra time.
func countsArrivals(name string) bool {
	service, _ := metricdef.ServiceOf(name)
	isTime := strings.Contains(name, "_ns")
	return service != metricdef.NoService && !isTime && !strings.HasPrefix(name, "last(")
}
