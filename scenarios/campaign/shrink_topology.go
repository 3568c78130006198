package campaign

import (
	"bytes"
	"fmt"
	"slices"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// topology removes nodes, links and contacts. Nodes go first: they are fewer than links, and take
// their links with them.
func (h *shrinking) topology() {
	if h.limits.nodes > 0 {
		return
	}
	if !h.separable() {
		h.writeOut()
	}
	if h.separable() {
		h.nodes()
		h.remove("link", func(s *schema.Scenario) int { return len(s.Links) },
			func(s *schema.Scenario, from, to int) { s.Links = slices.Delete(s.Links, from, to) })
		h.remove("contact", func(s *schema.Scenario) int { return len(topology.Planned(s)) },
			func(s *schema.Scenario, from, to int) {
				topology.SetPlan(s, slices.Delete(topology.Planned(s), from, to))
			})
	}
}

// separable reports whether single links, contacts and nodes can be removed.
func (h *shrinking) separable() bool {
	switch kind := h.Scenario.Topology.Kind.(type) {
	case schema.OwnLinks:
		if kind.Nodes > 0 { // a removed node would remain without links
			return false
		}
		m, err := topology.New(h.Scenario)
		coversSeveral := func(l schema.Links) bool { return l.Where != nil || effective.HasRange(&l, m.Lookup) }
		return err == nil && !slices.ContainsFunc(h.Scenario.Links, coversSeveral)
	case schema.ContactPlan:
		return h.planExplicit
	}
	return false
}

// writeOut turns the topology into a list of links, or of contacts.
func (h *shrinking) writeOut() {
	const most = 5000
	if x, planned := edit.ExplicitPlan(h.Scenario); planned {
		if len(topology.Planned(x)) > most {
			return
		}
		// For a loop, try refuses a step that changes nothing.
		isListed := h.limits.isLoop && bytes.Equal(x.TOML(), h.Scenario.TOML())
		h.planExplicit = isListed || h.try("contacts listed explicitly", func(s *schema.Scenario) { *s = *x })
		return
	}
	if x, err := edit.Explicit(h.Scenario); err == nil && len(x.Links) <= most {
		h.try("links listed explicitly", func(s *schema.Scenario) { *s = *x })
	}
}

// nodes removes nodes, with their links and every mention of them.
func (h *shrinking) nodes() {
	ids := nodeIDs(h.Scenario)
	for from, to := range edit.Chunks(func() int { return len(ids) }) {
		if removal := removeNodes(ids[from:to]); h.try(removal.what, removal.change) {
			ids = nodeIDs(h.Scenario) // nodes that lost their last link may be gone too
		}
	}
}

func removeNodes(ids []string) step {
	what := "node " + ids[0] + " removed"
	if len(ids) > 1 {
		what = fmt.Sprintf("%d nodes removed, %s to %s", len(ids), ids[0], ids[len(ids)-1])
	}
	return step{what, func(s *schema.Scenario) {
		for _, id := range ids {
			edit.RemoveNode(s, id)
		}
	}}
}

// nodeIDs returns the nodes of a scenario, or nil if its topology is invalid. It omits
// Sybil identities, which can't be removed on their own.
func nodeIDs(s *schema.Scenario) (ids []string) {
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	for _, n := range m.Nodes {
		if n.Host == "" {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// restoreKind replaces a list of links by a kind of topology, if it is one.
func (h *shrinking) restoreKind() {
	if h.limits.nodes > 0 || h.limits.keepsNodeEntries(h.Scenario) {
		return
	}
	for _, kind := range possibleKinds(h.Scenario) {
		if h.try("topology "+schema.KindName(kind), func(s *schema.Scenario) {
			s.Topology.Kind, s.Links, s.Nodes = kind, nil, paramEntries(s.Nodes)
		}) {
			return
		}
	}
}

// possibleKinds returns the topology kinds to try for the number of nodes.
func possibleKinds(s *schema.Scenario) []schema.TopologyKind {
	if _, own := s.Topology.Kind.(schema.OwnLinks); !own {
		return nil
	}
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	n := int64(len(m.Nodes))
	kinds := []schema.TopologyKind{schema.Line{Nodes: n}}
	if n >= 3 {
		kinds = append(kinds, schema.Ring{Nodes: n})
	}
	return kinds
}
