package recovery

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios/effective/senders"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// ofOneNode matches a name such as node('a').traffic.lost, which counts only the messages that this node sends.
var ofOneNode = regexp.MustCompile(`\bnode\(['"]([^'"]+)['"]\)`)

// metricsOf returns the paths of the metrics that the conditions of any stage read for all senders of a traffic entry.
func (p *Plan) metricsOf(t *schema.Traffic, sources []senders.Sender) (paths []string) {
	type reading struct{ node, path string }
	isRead := map[reading]bool{}
	for _, c := range p.conditions {
		for _, use := range exprsyntax.UsesIn(c.text) {
			if !selects(use.Name, t) && !strings.HasPrefix(use.Name, "drops.") {
				continue
			}
			path := metricdef.PathOf(use.Name)
			if match := ofOneNode.FindStringSubmatch(use.Text); match != nil {
				isRead[reading{match[1], path}] = true
				if slices.ContainsFunc(sources, func(s senders.Sender) bool { return !isRead[reading{s.ID, path}] }) {
					continue
				}
			}
			paths = append(paths, path)
		}
	}
	return paths
}

// visibleLosses returns how many lost or overdue deliveries of a flow affect some metrics. Package expect does
// the same for the total of one run.
func visibleLosses(paths []string, t *trace.ClassSummary) (visible int64) {
	for _, cause := range trace.LossCauses() {
		if slices.Contains(paths, "traffic.lost_by."+cause.String()) || slices.Contains(paths, "drops."+cause.String()) {
			visible += t.LostBy.Of(cause)
		}
	}
	missed := t.Expected - t.Undecided - t.Delivered
	for _, path := range paths {
		switch path {
		case "traffic.late":
			visible = max(visible, t.Late+t.NotYetDue)
		case "traffic.requests.timed_out":
			visible = max(visible, t.Requests.TimedOut+t.Requests.NotYetDue)
		case "traffic.requests.answered", "traffic.requests.unanswered":
			visible = max(visible, t.Requests.Unanswered)
		default:
			if metricdef.CountsDeliveries(path) {
				return missed
			}
		}
	}
	return min(visible, missed)
}

// seesUnsent reports whether a metric can show that a sender was down.
func seesUnsent(path string) bool {
	switch path {
	case "traffic.availability", "traffic.availability_within", "traffic.unsent",
		"traffic.delivered", "traffic.connected.delivered", "traffic.requests.answered":
		return true
	}
	return false
}
