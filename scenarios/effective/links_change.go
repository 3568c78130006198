package effective

import "meshsim/scenarios/schema"

// LinksChange reports whether links come and go by themselves, without faults.
func LinksChange(s *schema.Scenario) bool {
	_, hasContactPlan := s.Topology.Kind.(schema.ContactPlan)
	return hasContactPlan || len(s.Mobility) > 0
}
