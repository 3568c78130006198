package sweep

import (
	"cmp"
	"slices"
	"strings"
)

// minLossRise is the smallest rise of losses that matters, as a fraction of the expected deliveries.
const minLossRise = 0.001

// compareCauses reports the causes of loss that more than doubled. On lossy links, the totals hardly show such a change.
// One cause may merely replace another, so it prevents a pass only if the total rose too.
func (d *FolderDiff) compareCauses(before, after *Plan) {
	var causes []metricChange
	for _, delivery := range d.Changes {
		if delivery.Metric != "traffic.delivery_ratio" {
			continue
		}
		delivery = *cmp.Or(d.honestRow(&delivery, before, after), &delivery)
		isSteady := slices.Contains([]string{noClearChange, tolerated, unchanged}, delivery.Result)
		traffic, _ := splitName(delivery.Metric)
		for _, name := range after.recorded {
			if isSteady && strings.HasPrefix(name, traffic+".lost_by.") && before.definitionOf(name) != "" {
				causes = append(causes, delivery.lossShare(name, before, after))
			}
		}
	}
	causes = slices.DeleteFunc(causes, func(c metricChange) bool { return !c.differs() })
	const alpha = (1 - Confidence) / 2
	for _, c := range causes {
		chance := signTest(c.changes)
		doubled := *c.After-*c.Before > max(*c.Before, minLossRise)
		if !doubled || chance > alpha {
			continue
		}
		traffic, _, _ := strings.Cut(c.Metric, ".lost_by.")
		total := c.lossShare(traffic+".lost", before, after)
		losesMore := *total.After-*total.Before > minLossRise && d.gain(c.Point, traffic+".availability") == 0
		if !losesMore && before.release != after.release {
			continue // releases attribute losses differently, and compareSetups has warned
		}
		report := d.addNote
		significant := chance <= alpha/float64(len(causes))
		if losesMore && significant {
			report = d.addGap
		}
		report("%s rose from %s to %s of deliveries, and all losses went from %s to %s; see seed %v",
			atPoint(c.Metric, c.Point), c.format(c.Before), c.format(c.After), c.format(total.Before), c.format(total.After), *c.worst)
	}
}

// lossShare compares a count of losses in the runs of c. It divides by the expected deliveries, since the load may differ.
func (c *metricChange) lossShare(name string, before, after *Plan) metricChange {
	traffic, _, _ := strings.Cut(name, ".lost")
	return c.derive(name, metric{name: "traffic.loss"}, before, after, func(p *Plan, r *Run) float64 {
		return p.number(name, r) / max(p.number(traffic+".expected", r), 1)
	})
}
