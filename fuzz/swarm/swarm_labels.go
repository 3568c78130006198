package swarm

import (
	"regexp"

	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
)

// idInName matches a generated id, alone or as an end of a link.
var idInName = regexp.MustCompile(`[^<>-]+`)

// labels sometimes names the nodes that have entries by labels. That changes no event of the run,
// so it tests that oracles and derived scenarios understand such names. It must be the last step.
func (w *swarm) labels() {
	if len(w.s.Nodes) == 0 || !w.on("node.label", 30) {
		return
	}
	labels := map[string]string{}
	for i := range w.s.Nodes {
		n := &w.s.Nodes[i]
		n.Label = "Site " + n.ID
		labels[n.ID] = n.Label
	}
	for _, a := range w.s.Adversaries {
		if _, needsIDs := a.Behaviour.(schema.SybilAttack); needsIDs {
			for _, id := range a.Nodes.IDs {
				delete(labels, id)
			}
		}
	}
	labelOf := func(id string) string {
		if label, ok := labels[id]; ok {
			return label
		}
		return id
	}
	mention.Edit(func(names []string, _ mention.Key) (renamed []string) {
		for _, name := range names {
			renamed = append(renamed, idInName.ReplaceAllStringFunc(name, labelOf))
		}
		return renamed
	}, append(mention.Behaviour(w.s), &w.s.Mobility)...)
}
