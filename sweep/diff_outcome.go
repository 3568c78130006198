package sweep

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
)

// number returns a metric of a run, or 0 if it has none.
func (p *Plan) number(name string, r *Run) float64 {
	if p.column(name) < 0 {
		return 0
	}
	v, _ := p.metric(name).value(r)
	return v
}

// hasAny reports whether one of the metrics is positive in some run.
func (r *Results) hasAny(names ...string) bool {
	return r.anyRun(func(run *Run) bool {
		return slices.ContainsFunc(names, func(name string) bool { return r.Plan.number(name, run) > 0 })
	})
}

// hasOutcomes reports whether the sweep has a better measure of success than delivered packets.
func (r *Results) hasOutcomes() bool {
	if r.hasAny("control_bytes.other") && !r.hasAny("traffic.sent") { // no other metric shows a custom protocol's losses
		return false
	}
	timesRouting := r.learnsRoutes() && slices.ContainsFunc(r.Metrics(), metricdef.IsTook)
	return timesRouting || r.hasAny("traffic.sent", "handshakes.started", "claims.sent", "memory.records")
}

const trueClaims = "true claims accepted"

// addTrueClaims adds a row for the part of claims.accepted that is better if higher.
func (d *FolderDiff) addTrueClaims(before, after *Plan) {
	accepted := metric{name: "claims.accepted"}
	truePart := func(p *Plan, r *Run) float64 {
		return p.number(accepted.name, r) - p.number("claims.false_accepted", r)
	}
	for _, all := range d.Changes {
		if all.Metric == accepted.name {
			d.Changes = append(d.Changes, all.derive(trueClaims, accepted, before, after, truePart))
		}
	}
}

// derive compares a value computed from the runs of c. It has the direction and format of the metric like.
func (c *metricChange) derive(name string, like metric, before, after *Plan, value func(*Plan, *Run) float64) metricChange {
	reduced := func(p *Plan, r *Run) *Run {
		return &Run{Verdict: r.Verdict, Values: []expect.Value{value(p, r)}, reproduce: r.reproduce}
	}
	var pairs []runPair
	for _, p := range c.pairs {
		pairs = append(pairs, runPair{p.seed, reduced(before, p.before), reduced(after, p.after)})
	}
	derived := newMetricChange(c.Point, like, like, pairs)
	derived.Metric = name
	derived.pairs = c.pairs // with all their columns
	return derived
}

// learnsRoutes also counts hellos, because adverts can be so rare that none follows the warm-up.
func (r *Results) learnsRoutes() bool {
	return r.hasAny("control_bytes.neighbour_discovery", "control_bytes.link_state", "control_bytes.distance_vector")
}

// markInformational exempts the rows that mix good and bad events, or that rose because more was achieved.
func (d *FolderDiff) markInformational(before, after *Results, tolerance float64) {
	requested := slices.Concat(before.Plan.requested, after.Plan.requested)
	hasOutcomes := before.hasOutcomes()
	offers := changedOffers(before, after)
	// Deliveries count instead of their ratio, so that the cost is judged in bytes per message.
	worthBytes := []string{
		"traffic.delivered", "traffic.latency_ns.mean", "trust.", "claims.false_accepted", trueClaims, "memory.", "expect.",
	}
	if !hasOutcomes {
		worthBytes = append(worthBytes, "copies.delivered")
	}
	for i := range d.Changes {
		c := &d.Changes[i]
		switch {
		case slices.Contains(requested, c.Metric):
		case c.Metric == "claims.accepted", c.Metric == "copies.delivered" && hasOutcomes:
			c.Informational = true
		case c.Result != worse && c.Result != undecided:
		case d.honestRow(c, before.Plan, after.Plan) != nil, d.followsFromBlocking(c, before.Plan, after.Plan, tolerance):
			c.Informational = true
		case offers[c.Metric] != "" && c.keepsShareOf(offers[c.Metric], before.Plan, after.Plan, tolerance):
			c.Informational = true
			d.addNote("%s fell only along with %s, so a pass may mean less", c.Metric, offers[c.Metric])
		case c.Metric == "trust.detection_ratio", c.Metric == "trust.exposed_ratio": // 0 can't fall, but disappears with the adversaries
			c.Informational = *c.Before == 0
		case c.Metric == "links.bytes":
			c.Informational = c.isPaidFor(d.gain(c.Point, worthBytes...), tolerance)
		case c.Metric == "trust.converged_at_ns":
			c.Informational = c.isPaidFor(d.gain(c.Point, "trust.levels.trusted"), tolerance)
		case c.Metric == "claims.send_to_decision_ns.mean" && c.isPaidFor(d.gain(c.Point, "claims.false_accepted"), tolerance):
			c.Informational = true
		default:
			c.Informational = c.roseWithFinishedCases(before.Plan, after.Plan, tolerance)
		}
	}
}

// changedOffers maps counts of arrivals to the counts of what was offered, where offering less is no fault:
// the user has edited the load, or the packets only serve built-in routing, which expectations check.
func changedOffers(before, after *Results) map[string]string {
	offers := map[string]string{}
	hasSameLoad := func(was source) bool {
		return slices.ContainsFunc(after.Plan.sources(), func(now source) bool {
			isLaterVersion := was.Label == now.Label
			return isLaterVersion && slices.EqualFunc(was.entries("traffic"), now.entries("traffic"), sameKeys)
		})
	}
	if !slices.ContainsFunc(before.Plan.sources(), hasSameLoad) { // one edited scenario must not excuse the others
		for _, traffic := range []string{"traffic.", "traffic.honest."} {
			offers[traffic+"delivered"] = traffic + "due"
			offers[traffic+"requests.answered"] = traffic + "requests.sent"
		}
	}
	routes := before.learnsRoutes() || before.hasAny("control_bytes.adaptive")
	if routes && !before.hasAny("control_bytes.other") && before.HasChecks() {
		offers["copies.delivered"] = "copies.created"
	}
	return offers
}

// keepsShareOf reports whether another count fell, and the metric is no worse as a share of it.
func (c *metricChange) keepsShareOf(whole string, before, after *Plan, tolerance float64) bool {
	share := c.derive(c.Metric, metric{name: c.Metric}, before, after, func(p *Plan, r *Run) float64 {
		return p.number(c.Metric, r) / max(p.number(whole, r), 1)
	})
	share.summary = Summarize(share.changes)
	was, now := c.means(whole, before, after)
	return now < was*(1-tolerance) && share.judge(Confidence, tolerance) != worse && share.outliers < 2
}

// isPaidFor reports whether a cost rose by no greater fraction than an outcome improved.
func (c *metricChange) isPaidFor(gain, tolerance float64) bool {
	if len(c.changes) == 0 { // the gain left nothing to measure
		return gain > tolerance
	}
	return gain > 0 && c.summary.Mean <= (gain+tolerance)*(*c.Before)
}

// gain returns the largest relative improvement at a point, among the metrics with one of the prefixes.
// A gain from zero counts as a doubling, or it would excuse any cost.
func (d *FolderDiff) gain(point string, prefixes ...string) (largest float64) {
	for _, c := range d.Changes {
		matches := slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(c.Metric, prefix) })
		if c.Point == point && matches && c.improved() {
			improvement := -c.harm(c.summary.Mean)
			largest = max(largest, improvement/cmp.Or(*c.Before, improvement))
		}
	}
	return largest
}

// improved also accepts a gain in too few seeds to be significant, if no other seed suffered.
func (c *metricChange) improved() bool {
	return c.Result == better || c.someSeedImproved() && !c.someSeedSuffered()
}

// roseWithFinishedCases reports whether the metric belongs to a latency whose mean rose, but would not have without
// the cases that only the second sweep finished. It assumes that those were the slowest.
func (c *metricChange) roseWithFinishedCases(before, after *Plan, tolerance float64) bool {
	latency, _ := splitName(c.Metric)
	var extras []float64
	var finished, added, allowed, withExtras, withoutExtras float64
	for _, p := range c.pairs {
		if after.number("traffic.due", p.after) != before.number("traffic.due", p.before) {
			return false // more load is no achievement
		}
		count := before.number(latency+".count", p.before)
		if count == 0 {
			continue
		}
		extra := after.number(latency+".count", p.after) - count
		extras = append(extras, extra)
		finished += count
		added += extra
		mean := after.number(latency+".mean", p.after)
		allowed += before.number(latency+".mean", p.before) * (1 + tolerance)
		withExtras += mean
		relief := max(extra, 0) * (after.number(latency+".max", p.after) - mean) / count
		withoutExtras += max(mean-relief, after.number(latency+".min", p.after))
	}
	extra := Summarize(extras)
	finishesMore := extra.Min >= 0 || extra.Low > 0
	extrasExplainRise := withExtras > allowed && withoutExtras <= allowed
	return finishesMore && extrasExplainRise && c.isPaidFor(added/finished, tolerance)
}
