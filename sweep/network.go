package sweep

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/nodelegend"
	"meshsim/scenarios/run/tally"
)

// networkFindings says which latencies the map lacks, and gives the labels of the nodes in the other findings
// and in the grid. It omits what the grid may change.
func (r *Results) networkFindings(others []string) (lines []string) {
	p := r.Plan
	if p.variesAny("topology") {
		return nil
	}
	var text strings.Builder
	fmt.Fprintln(&text, others)
	for _, i := range r.displayOrder() {
		fmt.Fprintln(&text, p.Points[i].Values...)
	}
	for _, base := range p.bases {
		var own []string
		if note := tally.DescribeUntimed(base); note != "" && !p.variesAny("link.latency", "link.geo", "links") {
			own = append(own, note+".")
		}
		ids, labels := tally.LabelsOf(base)
		if nodes := nodelegend.Of(text.String(), ids, labels); nodes != "" {
			own = append(own, "Nodes: "+nodes+".")
		}
		lines = append(lines, without(own, lines)...)
	}
	return lines
}

// variesAny reports whether a key of the grid begins with one of the prefixes.
func (p *Plan) variesAny(prefixes ...string) bool {
	return slices.ContainsFunc(p.Keys, func(key string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
	})
}
