package nemesis

import (
	"slices"

	"meshsim/netmodel/graph"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// remains is the part of a mesh that routing can rely on after heal_by.
type remains struct {
	lost   map[part]bool  // links that may fail in at least one direction
	relays []bool         // by node
	access [][]sim.NodeID // by node, the relays to which it has a working two-way link

	// These describe the graph of the relays alone.
	component []int // by node
	bridges   map[part]bool
}

// remainsAfter returns what some resolved faults leave of the mesh.
func (m *Model) remainsAfter(faults []schema.Fault) *remains {
	nodes := len(m.mesh.Nodes)
	r := &remains{
		lost: m.lostLinks(faults), relays: m.reliableRelays(),
		access: make([][]sim.NodeID, nodes), component: make([]int, nodes), bridges: map[part]bool{},
	}
	var betweenRelays []graph.Link
	for i := range m.mesh.Links {
		l := &m.mesh.Links[i]
		if !r.relays[l.To] || !m.mesh.TwoWay(l) || r.lost[linkPart(l.From, l.To)] {
			continue
		}
		r.access[l.From] = append(r.access[l.From], l.To)
		if r.relays[l.From] {
			betweenRelays = append(betweenRelays, graph.Link{From: int(l.From), To: int(l.To), Latency: 1})
		}
	}
	backbone, _ := graph.New(m.mesh.IDs(), betweenRelays) // they are links of a valid mesh
	for i, members := range backbone.Components() {
		for _, n := range members {
			r.component[n] = i
		}
	}
	_, bridges := backbone.CutPoints()
	for _, ends := range bridges {
		r.bridges[linkPart(sim.NodeID(ends[0]), sim.NodeID(ends[1]))] = true
	}
	return r
}

// hasDetour reports whether other two-way links join the ends of a link. Their quality and number don't matter,
// since a poor backup is what a cut should reveal.
func (r *remains) hasDetour(link topology.Ends) bool {
	near, far := r.componentsOf(link.From, link.To), r.componentsOf(link.To, link.From)
	shareComponent := slices.ContainsFunc(near, func(c int) bool { return slices.Contains(far, c) })
	return shareComponent && !r.bridges[linkPart(link.From, link.To)]
}

// componentsOf returns the component of a relay. For another node, it returns those of its relays but one.
func (r *remains) componentsOf(node, except sim.NodeID) (components []int) {
	if r.relays[node] {
		return []int{r.component[node]}
	}
	for _, relay := range r.access[node] {
		if relay != except {
			components = append(components, r.component[relay])
		}
	}
	return components
}

// reliableRelays says of each node whether it is honest, isn't mute, and has started by heal_by.
func (m *Model) reliableRelays() []bool {
	relays := make([]bool, len(m.mesh.Nodes))
	for _, n := range m.mesh.Primary() {
		relays[n] = m.graph().Relays(n)
	}
	for _, o := range m.late {
		if o.until > m.HealBy {
			relays[o.node] = false
		}
	}
	if len(m.scenario.Adversaries) > 0 {
		mesh, _ := topology.New(m.scenario) // the scenario is valid; m.mesh could have other random adversaries
		for _, n := range mesh.Named([]string{schema.Adversaries}) {
			relays[n] = false
		}
	}
	return relays
}

// WorkingLinks returns the links that still work in both directions after heal_by. A node that stays down has none.
// Most protocols can't use a one-way link.
func (m *Model) WorkingLinks() []topology.MeshLink {
	lost := m.lostLinks(m.faults)
	return without(m.mesh.Links, func(l topology.MeshLink) bool {
		return lost[linkPart(l.From, l.To)] || !m.mesh.TwoWay(&l)
	})
}

// lostLinks returns the links that never work, and those that a fault may stop after heal_by, in either direction.
func (m *Model) lostLinks(faults []schema.Fault) map[part]bool {
	lost := map[part]bool{}
	for _, l := range m.mesh.Links {
		if l.Loss == sim.One || l.Corrupt == sim.One {
			lost[linkPart(l.From, l.To)] = true
		}
	}
	for _, f := range faults {
		heals := f.Until != 0 && f.Until <= m.HealBy && f.Every == 0
		if heals || f.At >= m.end {
			continue
		}
		for _, l := range m.linksCutBy(f.Kind) {
			lost[linkPart(l.From, l.To)] = true
		}
	}
	return lost
}

// linksCutBy returns the links that a resolved fault may stop.
func (m *Model) linksCutBy(kind schema.FaultKind) (links []topology.Ends) {
	if partition, ok := kind.(schema.Partition); ok { // most protocols need both directions
		partition.OneWay = false
		kind = partition
	}
	effect, _ := assemble.EffectOf(m.mesh, kind) // the scenario is valid
	if impact := world.ImpactOf(effect, m.graph()); impact.MayCut() {
		for _, l := range impact.AllLinks(m.graph()) {
			links = append(links, topology.Ends(l))
		}
	}
	return links
}
