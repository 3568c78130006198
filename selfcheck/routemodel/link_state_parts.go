package routemodel

import (
	"fmt"
	"maps"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// advertParts holds the links received so far of an advert that was split.
type advertParts struct {
	seqno uint64
	links map[sim.NodeID]routingEntry
}

// sendAdvert predicts an advert, or its parts if it exceeds the MTU of a recipient's link.
func (m *linkStateModel) sendAdvert(s routingStep) {
	s.typ = "LINK_STATE"
	all, n := s.entries, len(s.entries)
	for _, to := range s.to {
		if mtu := m.Mesh.Link(m.self, to).MTU; mtu > 0 {
			n = min(n, m.linksPerPart(&s.routingText, int(mtu)))
		}
	}
	if n == len(all) {
		m.send(s)
		return
	}
	for part := range slices.Chunk(all, n) {
		s.entries, s.total = part, len(all)
		m.send(s)
	}
}

// linksPerPart returns the number of links in each part, or that of all links if the advert stays whole.
func (m *linkStateModel) linksPerPart(advert *routingText, mtu int) int {
	quoted := func(node sim.NodeID) []byte { return trace.AppendJSONString(nil, m.Name(node)) }
	empty := fmt.Sprintf(`{"age_ns":%d,"links":[],"origin":%s,"seqno":%d}`, advert.age, quoted(advert.node), advert.seqno)
	room, sum, longest := mtu-len(empty)+len(","), 0, 1
	for _, link := range advert.entries {
		size := len(fmt.Sprintf(`{"cost_ns":%d,"to":%s},`, link.cost, quoted(link.node)))
		sum, longest = sum+size, max(longest, size)
	}
	n := (room - len(fmt.Sprintf(`,"total":%d`, len(advert.entries)))) / longest
	if sum <= room || n < 1 {
		return len(advert.entries)
	}
	return n
}

// reassemble returns the advert that a part completes, or nil.
func (m *linkStateModel) reassemble(part *routingText) *routingText {
	if m.parts[part.node].seqno < part.seqno {
		m.parts[part.node] = advertParts{part.seqno, map[sim.NodeID]routingEntry{}}
	}
	parts := m.parts[part.node]
	if parts.seqno != part.seqno {
		return nil
	}
	for _, link := range part.entries {
		parts.links[link.node] = link
	}
	if len(parts.links) < part.total {
		return nil
	}
	delete(m.parts, part.node)
	links := slices.SortedFunc(maps.Values(parts.links), func(a, b routingEntry) int { return int(a.node - b.node) })
	return &routingText{node: part.node, seqno: part.seqno, age: part.age, entries: links}
}
