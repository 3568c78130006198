package cli

import (
	"fmt"
	"strings"

	"meshsim/internal/output/human"
	"meshsim/scenarios/campaign"
)

// removalAdvice says which settings to delete from the scenario. The flags for that would replace whole tables.
func (p *printer) removalAdvice(change *campaign.Repair) string {
	var parts []string
	for _, c := range change.Causes {
		var index int
		_, err := fmt.Sscanf(c.Name, "node[%d].", &index)
		isOfKnownNode := err == nil && change.Original == "" && p.scenario != nil && index < len(p.scenario.Nodes)
		if isOfKnownNode {
			_, key, _ := strings.Cut(c.Name, ".")
			parts = append(parts, key+" from node "+p.scenario.Nodes[index].ID)
		} else {
			parts = append(parts, c.Name)
		}
	}
	return "to try it, remove " + human.And(parts)
}
