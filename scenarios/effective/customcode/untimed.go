package customcode

import (
	"strings"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// UntimedTraffic describes what a scenario sends that traffic.outage_ns can't follow, or returns "".
func UntimedTraffic(s *schema.Scenario) string {
	var all []string
	for i := range s.Traffic {
		if t := &s.Traffic[i]; !t.Counts() {
			all = append(all, "the traffic "+schema.Quote(t.Name))
		}
	}
	if assemble.HasHosts(s) || assemble.HasPrograms(s) {
		all = append(all, "what your programs send by themselves")
	}
	return strings.Join(all, " or ")
}
