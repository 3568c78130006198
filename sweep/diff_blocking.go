package sweep

import (
	"slices"
	"strings"
)

// honestPart returns the name of a metric of all traffic for the traffic between honest nodes.
func honestPart(name string) string { return "traffic.honest." + strings.TrimPrefix(name, "traffic.") }

// means returns the means of any metric over the runs of c.
func (c *metricChange) means(name string, before, after *Plan) (was, now float64) {
	for _, p := range c.pairs {
		was += before.number(name, p.before)
		now += after.number(name, p.after)
	}
	return was / float64(len(c.pairs)), now / float64(len(c.pairs))
}

// honestRow returns the row that replaces a total of traffic where adversaries get blocked, or nil.
// Losing their messages is the purpose of blocking.
func (d *FolderDiff) honestRow(c *metricChange, before, after *Plan) *metricChange {
	i := slices.IndexFunc(d.Changes, func(h metricChange) bool { return h.Point == c.Point && h.Metric == honestPart(c.Metric) })
	_, blocked := c.means("trust.blocked_attackers", before, after)
	delivered, _ := c.means("traffic.honest.delivered", before, after)
	if i < 0 || blocked == 0 || delivered == 0 {
		return nil
	}
	return &d.Changes[i]
}

// followsFromBlocking reports whether better blocking explains a row that has no honest part: a latency by
// longer routes, or the availability of a flow by the adversaries' own messages.
func (d *FolderDiff) followsFromBlocking(c *metricChange, before, after *Plan, tolerance float64) bool {
	gain := d.gain(c.Point, "trust.distrust_ns", "trust.detection_ratio")
	if gain == 0 || c.Vanished > 0 {
		return false
	}
	if m := trafficTime.FindStringSubmatch(c.Metric); m != nil {
		hops, laterHops := c.means(m[1]+".hops.mean", before, after)
		mean, laterMean := c.means(m[1]+"."+m[2]+".mean", before, after)
		return laterHops > hops && laterMean/mean <= laterHops/hops+tolerance && c.isPaidFor(gain, tolerance)
	}
	if !flowOutcome.MatchString(c.Metric) {
		return false
	}
	rise := func(name string) float64 { was, now := c.means(name, before, after); return now - was }
	flow, _ := splitName(c.Metric)
	ofAdversaries := 0. // the flow's further losses that honest traffic doesn't show, cause by cause
	for _, name := range after.recorded {
		if cause, ok := strings.CutPrefix(name, "traffic.lost_by."); ok {
			ofAdversaries += max(0, min(rise(flow+".lost_by."+cause), rise(name))-max(0, rise(honestPart(name))))
		}
	}
	_, due := c.means(flow+".due", before, after)
	explained := ofAdversaries / max(due, 1)
	return c.harm(c.summary.Mean)-explained <= min(explained, tolerance*(*c.Before))
}
