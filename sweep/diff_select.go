package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/trace/metricdef"
)

// diffMetrics are compared by default, along with the headlines of both sweeps.
var diffMetrics = []string{
	"traffic.availability", "traffic.delivery_ratio", "traffic.latency_ns.mean", "traffic.latency_ns.p95", "links.bytes",
	"trust.converged", "trust.levels.trusted", "trust.false_blocked", "trust.detection_ratio", "trust.distrust_ns.mean",
	"claims.accepted", "claims.false_accepted", "traffic.delivered", "traffic.requests.answered", "traffic.requests.round_trip_ns.mean",
	"memory.completeness", "memory.sync_latency_ns.mean", "trust.converged_at_ns", "claims.send_to_decision_ns.mean", "traffic.redelivered",
}

// flowOutcome matches further default metrics, because a large flow hides a small one in the totals.
var flowOutcome = regexp.MustCompile(`^traffic\.(flows|classes)\..+\.(availability|latency_ns\.mean)$`)

// selectMetrics returns the metrics that both sweeps record, of those asked for or else of the main ones.
func (d *FolderDiff) selectMetrics(before, after *Results, asked []string) (selected []string, err error) {
	byDefault := len(asked) == 0
	if byDefault {
		asked = d.mainMetrics(before, after)
	}
	first := indexOf(asked)
	for i, name := range asked {
		was, now := before.Plan.definitionOf(name), after.Plan.definitionOf(name)
		switch {
		case first[name] < i:
		case was == "" && now == "" && byDefault:
		case was == "" && now == "":
			return nil, fmt.Errorf("--metric %s: neither sweep recorded it; check its name, or pass it to both sweeps", name)
		case was == now:
			selected = append(selected, name)
		case was == "" && byDefault:
			d.addNote("only the second sweep recorded %s", name)
		case was == "":
			d.addGap("only the second sweep recorded %s", name)
		case now == "":
			d.addGap("only the first sweep recorded %s", name)
		default:
			d.addGap("the sweeps have different formulas for %s", name)
		}
	}
	return selected, nil
}

// mainMetrics returns the metrics to compare by default, and notes what they leave out.
func (d *FolderDiff) mainMetrics(before, after *Results) []string {
	names := slices.Concat(diffMetrics, before.Plan.requested, after.Plan.requested, before.directedHeadline(), after.directedHeadline())
	if after.hasAny("trust.blocked_attackers") {
		for _, name := range names {
			if before.Plan.definitionOf(honestPart(name)) != "" && after.Plan.definitionOf(honestPart(name)) != "" {
				names = append(names, honestPart(name))
			}
		}
	}
	if !before.hasAny("traffic.sent") {
		names = append(names, "copies.delivered")
	}
	if !before.hasOutcomes() {
		d.addNote("the first sweep has no messages of [[traffic]], so delivered packets are compared instead of delivery and latency")
	}
	for _, name := range before.Metrics() {
		if flowOutcome.MatchString(name) {
			names = append(names, name)
		}
	}
	d.reportUnrecorded(after.Plan)
	return names
}

// partialMetric matches the names of metrics of part of a run, such as last().traffic.loss or program().score.
var partialMetric = regexp.MustCompile(`^(last|node|link|program)\(\)\.`)

// reportUnrecorded names the metrics that expectations read, but that sweeps record only on request.
func (d *FolderDiff) reportUnrecorded(after *Plan) {
	for _, use := range after.usesInExpectations() {
		switch name := use.Text; {
		case !partialMetric.MatchString(use.Name), after.definitionOf(name) != "":
		case strings.Contains(name, "#"):
			d.addNote("%s is compared only in a formula; pass --metric NAME=FORMULA to both sweeps", name)
		default:
			d.addNote("%s is compared only if you pass it to --metric in both sweeps", name)
		}
	}
}

// directedHeadline returns the headline without the built-in metrics that have no better direction.
func (r *Results) directedHeadline() []string {
	return slices.DeleteFunc(r.Headline(), func(name string) bool {
		return !r.Plan.metric(name).formula && metricdef.UsualDirection(name) == metricdef.Neither
	})
}
