package sweep

import (
	"cmp"
	"slices"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/effective/customcode"
	"meshsim/verdict/outage"
)

// addOutages records each name of traffic.outage_ns that an expectation reads, as if it had been requested.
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
