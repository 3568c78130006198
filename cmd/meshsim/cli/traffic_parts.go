package cli

import (
	"fmt"
	"maps"
	"slices"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/trace"
)

// trafficParts prints the traffic by class and by flow, if there is more than one.
func (p *printer) trafficParts(t *trace.TrafficSummary) {
	for _, part := range []struct {
		name string
		by   map[string]trace.ClassSummary
	}{{"class", t.Classes}, {"flow", t.Flows}} {
		if len(part.by) < 2 || p.Err != nil {
			continue
		}
		p.Line("")
		w := p.Columns(0)
		fmt.Fprintf(w, "  %s\tsent\tdelivered\tlost\tp50 latency\tp95\n", part.name)
		for _, name := range slices.Sorted(maps.Keys(part.by)) {
			c := part.by[name]
			fmt.Fprintf(w, "  %s\t%s\t%s%s\t%s\t%v\t%v\n", name, human.Count(c.Sent), human.Count(c.Delivered), console.Percent(c.Delivered, c.Expected-c.Undecided), human.Count(c.Lost),
				percentileText(&c.LatencyNS, 50, c.LatencyNS.P50), percentileText(&c.LatencyNS, 95, c.LatencyNS.P95))
		}
		p.Err = w.Flush()
	}
}
