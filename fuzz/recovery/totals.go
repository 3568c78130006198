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
	for i := range p.conditions {
		c := &p.conditions[i]
		if why := whyTotal(p.scenario, c.text); c.role == liveness && why != "" {
			c.role, c.why = total, why
		}
	}
	p.chooseExtraTime()
}

// whyTotal says why a liveness check must count from the scenario's start, and not in the extra time.
// It returns "" for most checks.
func whyTotal(s *schema.Scenario, text string) string {
	if slices.Contains([]string{"handshakes.started", "handshakes.completed"}, boundedName(text, ">", ">=", "!=")) {
		return "handshakes aren't repeated in the extra time"
	}
	uses := exprsyntax.UsesIn(text)
	for _, t := range s.Traffic {
		countsIt := func(use exprsyntax.Use) bool { return counts(use.Name, &t) && countsArrivals(use.Name) }
		if isCarriedBatch(s, &t) && slices.ContainsFunc(uses, countsIt) {
			return "sessions or stores must carry traffic that ends early through the faults"
		}
	}
	return ""
}

// isCarriedBatch reports whether sessions or stores carry a traffic entry that ends in the first 60 % of the run.
// They exist to bring such messages through an outage. A later stop only lets the last messages arrive.
func isCarriedBatch(s *schema.Scenario, t *schema.Traffic) bool {
	stop, stops := stopOf(t, s.Duration)
	isCarried := s.Session.Enabled && validate.UsesSessions(*t) || effective.Strategy(s).Stores
	return isCarried && stops && stop <= s.Duration*3/5
}

// countsArrivals reports whether a name says how many messages of the whole run got through.
// An outage affects a latency or a window in any mesh, so these wait for the extra time.
func countsArrivals(name string) bool {
	service, _ := metricdef.ServiceOf(name)
	isTime := strings.Contains(name, "_ns")
	return service != metricdef.NoService && !isTime && !strings.HasPrefix(name, "last(")
}
