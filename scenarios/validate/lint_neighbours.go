package validate

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// lintNeighbours warns about silent breaks without contacts.
func lintNeighbours(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	rejoins := slices.ContainsFunc(m.Nodes, func(n topology.MeshNode) bool { return n.Joins > 0 })
	if s.Routing.SilentBreaks && !rejoins && len(m.Contacts)+len(s.Mobility) == 0 {
		r.Lint("no_contacts", "routing.silent_breaks", true, "applies only to contact plans and moving nodes, not to faults")
	}
}
