package campaign

import (
	"reflect"
	"slices"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
)

// relays replaces nodes that have two neighbours by a link between those. If traffic keeps
// its ends, removals alone can't shorten its route.
func (h *shrinking) relays() {
	_, listsLinks := h.Scenario.Topology.Kind.(schema.OwnLinks)
	if !listsLinks || !h.limits.fixedSettings || h.limits.nodes > 0 {
		return
	}
	for _, id := range nodeIDs(h.Scenario) {
		if ends := plainNeighbours(h.Scenario, id); len(ends) == 2 {
			h.try("node "+id+" bypassed", func(s *schema.Scenario) {
				s.Links = append(s.Links, schema.Links{Between: ends})
				edit.RemoveNode(s, id)
			})
		}
	}
}

// plainNeighbours returns a node's neighbours, or nil if one of its links is directed or has its own settings.
func plainNeighbours(s *schema.Scenario, id string) (neighbours []string) {
	for _, link := range s.Links {
		end := slices.Index(link.Between, id)
		if end < 0 && link.From != id && link.To != id {
			continue
		}
		if !reflect.DeepEqual(link, schema.Links{Between: link.Between}) {
			return nil
		}
		neighbours = append(neighbours, link.Between[1-end])
	}
	return neighbours
}
