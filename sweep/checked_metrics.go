package sweep

import (
	"cmp"
	"slices"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/effective/customcode"
	"meshsim/verdict/outage"
)

// addRouteMetrics records the metrics of all routes that an expectation reads, as if they had been requested.
// They are too costly to record otherwise.
func (p *Plan) addRouteMetrics() {
	read := p.namesInExpectations()
	for _, name := range append([]string{"routing.reachability", "routing.honest_reachability"}, convergenceTimes...) {
		if slices.Contains(read, name) {
			_ = p.require(name) // if some points can't have it, diff names the missing column
		}
	}
}

// addOutages does the same for each name of traffic.outage_ns.
func (p *Plan) addOutages() {
	var tried []string
	for _, point := range p.Points {
		s := point.scenario
		for _, use := range effective.OutageUses(s) {
			if use.Name == outage.Metric {
				p.notTimed = cmp.Or(p.notTimed, customcode.UntimedTraffic(s))
			}
			if !slices.Contains(tried, use.Name) {
				tried = append(tried, use.Name)
				_ = p.require(use.Name) // a flow that some points lack gets no column
			}
		}
	}
}
