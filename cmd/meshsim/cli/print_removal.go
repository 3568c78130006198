package cli

import (
	"fmt"

	"meshsim/internal/text/human"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
)

// removalAdvice says which settings to delete from the scenario. The flags for that would replace whole tables.
func (p *printer) removalAdvice(change *campaign.Repair) string {
	var parts []string
	for _, c := range change.Causes {
		index, key, _ := schema.CutElement(c.Name, "node")
		switch {
		case key == "":
			parts = append(parts, c.Name)
		case change.Original == "" && p.scenario != nil && index < len(p.scenario.Nodes):
			parts = append(parts, key+" from node "+p.scenario.Nodes[index].ID)
		default: // readers would take node[1] for n1
			parts = append(parts, fmt.Sprintf("%s from entry number %d of [[node]]", key, index+1))
		}
	}
	return "to try it, remove " + human.And(parts)
}
