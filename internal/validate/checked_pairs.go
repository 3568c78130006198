package validate

import (
	"iter"

	"meshsim/internal/core/metricdef"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// CheckedPairs yields the senders and destinations of the unicast traffic of a valid scenario. It yields none
// unless an expectation reads a metric, since nothing else can notice that such traffic is lost.
func CheckedPairs(s *schema.Scenario, m *topology.Mesh) iter.Seq2[sim.NodeID, sim.NodeID] {
	return func(yield func(from, to sim.NodeID) bool) {
		isMetric := func(path string) bool { return metricdef.OfName(path).Metrics != "" }
		if len(s.Traffic) == 0 || !readsMetric(s, isMetric) {
			return
		}
		for _, d := range demands(&build.Builder{Scenario: topology.Completed(s), Mesh: m}) {
			for _, from := range d.From {
				for _, to := range d.To {
					if from != to && !yield(from, to) {
						return
					}
				}
			}
		}
	}
}
