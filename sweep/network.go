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
	if note := tally.DescribeUntimed(p.base); note != "" && !p.variesAny("link.latency", "link.geo", "links") {
		lines = append(lines, note+".")
	}
	var text strings.Builder
	fmt.Fprintln(&text, others)
	for _, i := range r.displayOrder() {
		fmt.Fprintln(&text, p.Points[i].Values...)
	}
	ids, labels := tally.LabelsOf(p.base)
	if nodes := nodelegend.Of(text.String(), ids, labels); nodes != "" {
		lines = append(lines, "Nodes: "+nodes+".")
	}
	return lines
}

// variesAny reports whether a key of the grid begins with one of the prefixes.
func (p *Plan) variesAny(prefixes ...string) bool {
	return slices.ContainsFunc(p.Keys, func(key string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
	})
}
