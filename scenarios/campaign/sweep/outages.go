package sweep

import (
	"slices"

	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
)

// addOutages records each name of traffic.outage_ns that an expectation reads, as if it had been requested.
func (p *Plan) addOutages() {
	var tried []string
	for _, point := range p.Points {
		for _, use := range effective.OutageUses((*schema.Scenario)(point.scenario)) {
			if !slices.Contains(tried, use.Name) {
				tried = append(tried, use.Name)
				_ = p.require(use.Name) // a flow that some points lack gets no column
			}
		}
	}
}
