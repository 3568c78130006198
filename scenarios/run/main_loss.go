package run

import (
	"regexp"
	"strings"

	"meshsim/trace"
)

// partOfTraffic matches the class or flow whose messages an expression is about.
var partOfTraffic = regexp.MustCompile(`traffic\.(classes|flows)\.([\w-]+)`)

// MainLoss distinguishes why the messages of an expectation did not arrive: those
// lost to a fault are a different failure than those still in flight at the end. Control
// traffic does not count. It returns "" if the expression is not about arrival.
func MainLoss(r *Result, expression string) string {
	if !strings.Contains(expression, "deliver") && !strings.Contains(expression, "lost") && !strings.Contains(expression, "loss") {
		return ""
	}
	t := &r.Metrics.Traffic
	lost, open := &t.LostBy, t.InFlight
	if part := partOfTraffic.FindStringSubmatch(expression); part != nil {
		of := t.Classes
		if part[1] == "flows" {
			of = t.Flows
		}
		if c, ok := of[part[2]]; ok {
			lost, open = &c.LostBy, c.InFlight
		}
	}
	what, most := "messages under way at the end", open
	for _, cause := range trace.LossCauses() {
		if n := lost.Of(cause); n > most {
			what, most = cause.String(), n
		}
	}
	return what
}
