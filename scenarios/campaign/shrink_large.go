package campaign

import (
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// distantNodes halves a mesh around its first fault or attack, as long as it still fails. That is worth trying
// first if runs are costly, since a random half of an irregular mesh is rarely connected.
func (h *shrinking) distantNodes() {
	for h.limits.nodes == 0 {
		small, err := edit.Explicit(h.Scenario)
		if err != nil {
			return
		}
		ids := byDistance(small)
		if len(ids) < 4 {
			return
		}
		removal := removeNodes(ids[len(ids)/2:])
		removal.change(small)
		if !h.try(removal.what, func(s *schema.Scenario) { *s = *small }) {
			return
		}
	}
}

// byDistance orders the nodes by their hops from the first that a fault, adversary or action names, or else from
// the first node. It omits Sybil identities, and nodes without a path from there.
func byDistance(s *schema.Scenario) (ids []string) {
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	var named []sim.NodeID
	mention.Visit(func(names []string, key mention.Key) {
		if !key.OfLinks {
			named = append(named, m.Named(names)...)
		}
	}, &s.Faults, &s.Adversaries, &s.Actions)
	order := append(named, 0)[:1]

	neighbours := make([][]sim.NodeID, len(m.Nodes))
	for i := range m.Links {
		if l := &m.Links[i]; !m.Sybil(l) {
			neighbours[l.From] = append(neighbours[l.From], l.To)
		}
	}
	isReached := make([]bool, len(m.Nodes))
	isReached[order[0]] = true
	for i := 0; i < len(order); i++ {
		for _, next := range neighbours[order[i]] {
			if !isReached[next] {
				isReached[next] = true
				order = append(order, next)
			}
		}
	}
	return m.IDsOf(order)
}
