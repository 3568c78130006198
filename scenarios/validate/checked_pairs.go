package validate

import (
	"iter"
	"slices"
	"strings"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// CheckedPairs yields the senders and destinations of the unicast traffic whose loss an expectation may notice.
// The scenario must be valid.
func CheckedPairs(s *schema.Scenario, m *topology.Mesh) iter.Seq2[sim.NodeID, sim.NodeID] {
	return pairsOf(s, m, func(t *schema.Traffic) bool { return isChecked(s, t) })
}

// StatingPairs yields the senders and destinations of the facts and claims of a scenario.
func StatingPairs(s *schema.Scenario) iter.Seq2[sim.NodeID, sim.NodeID] {
	m, err := topology.New(s)
	return pairsOf(s, m, func(t *schema.Traffic) bool {
		switch t.Kind.(type) {
		case schema.Facts, schema.Claims:
			return err == nil
		}
		return false
	})
}

func pairsOf(s *schema.Scenario, m *topology.Mesh, selects func(*schema.Traffic) bool) iter.Seq2[sim.NodeID, sim.NodeID] {
	return func(yield func(from, to sim.NodeID) bool) {
		full := topology.Completed(s)
		isSelected := make([]bool, len(full.Traffic))
		for i := range full.Traffic {
			isSelected[i] = selects(&full.Traffic[i])
		}
		if !slices.Contains(isSelected, true) {
			return
		}
		for _, d := range demands(&assemble.Builder{Scenario: full, Mesh: m}) {
			if !isSelected[d.Entry] {
				continue
			}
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

// isChecked reports whether an expectation reads a metric that depends on the arrival of an entry's messages.
func isChecked(s *schema.Scenario, t *schema.Traffic) bool {
	dependsOnEntry := func(use exprsyntax.Use) bool {
		if _, rest, selectsFlow := strings.Cut(use.Name, "traffic.flows."); selectsFlow {
			return strings.HasPrefix(rest, t.Name+".")
		}
		path := metricdef.PathOf(use.Name)
		if !t.Counts() { // facts and claims feed the metrics of other protocols
			return metricdef.Of(path).Metrics != ""
		}
		group, _, _ := strings.Cut(path, ".")
		return slices.Contains([]string{"traffic", "drops", "sessions", "memory"}, group)
	}
	return readsAny(s, dependsOnEntry)
}
