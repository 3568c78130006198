package routing

import (
	"cmp"
	"slices"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
)

// An advert that exceeds the MTU of a link crosses it in parts. Every node reassembles the advert
// before it relays it, so a node needs to know only the MTUs of its own links.

// sendAdvert sends an advert to some neighbours, in parts if necessary. If radiate is set, a radio
// sends one frame for all of them.
func (l *LinkState) sendAdvert(c *mesh.Context, p *advertPayload, to []sim.NodeID, radiate bool) {
	send := func(p *advertPayload) {
		if radiate {
			c.BroadcastControl(typeLinkState, p, to)
		} else {
			c.SendControl(typeLinkState, p, to)
		}
	}
	n := l.linksPerPart(p, to)
	if n == len(p.advert.links) {
		send(p)
		return
	}
	for links := range slices.Chunk(p.advert.links, n) {
		part := p.part(links)
		l.buf = payload.Finish(part, l.buf)
		send(part)
	}
}

// linksPerPart returns how many links of an advert fit into one message to the given neighbours.
// It ignores an MTU that is too small for a single link, because splitting would not help.
func (l *LinkState) linksPerPart(p *advertPayload, to []sim.NodeID) int {
	n := len(p.advert.links)
	var header, perLink int64
	for i, mtu := range l.MTUs {
		if mtu == 0 || p.Size() <= mtu || !slices.Contains(to, l.Neighbours[i]) {
			continue
		}
		if header == 0 {
			header, perLink = p.partSize()
		}
		if mtu >= header+perLink {
			n = min(n, int((mtu-header)/perLink))
		}
	}
	return n
}

// part returns an unsealed payload with some of the advert's links.
func (p *advertPayload) part(links []adjacency) *advertPayload {
	a := *p.advert
	a.links = links
	return &advertPayload{advert: &a, age: p.age, total: len(p.advert.links)}
}

// partSize bounds the size of a part with n links by header + n·perLink bytes.
func (p *advertPayload) partSize() (header, perLink int64) {
	buf := p.part(nil).AppendJSON(nil)
	header = int64(len(buf)) - 1 // perLink includes a comma, which the first link lacks
	for link := range slices.Chunk(p.advert.links, 1) {
		buf = p.part(link).AppendJSON(buf[:0])
		perLink = max(perLink, int64(len(buf))-header)
	}
	return header, max(perLink, 1)
}

// reassemble stores a part. It returns the whole advert, or nil if links are still missing. Parts
// may overlap, since neighbours with different MTUs split the same advert differently.
func (l *LinkState) reassemble(part *advertPayload) *advertPayload {
	if l.incomplete == nil {
		l.incomplete = make([]*advert, len(l.Names))
	}
	origin, seqno := part.advert.origin, part.advert.seqno
	a := l.incomplete[origin]
	switch {
	case a == nil || a.seqno < seqno:
		a = &advert{names: l.Names, origin: origin, seqno: seqno}
		l.incomplete[origin] = a
	case a.seqno > seqno:
		return nil
	}
	a.links = append(a.links, part.advert.links...)
	slices.SortFunc(a.links, func(a, b adjacency) int { return cmp.Compare(a.to, b.to) })
	a.links = slices.Compact(a.links)
	if len(a.links) < part.total {
		return nil
	}
	l.incomplete[origin] = nil
	whole := &advertPayload{advert: a, age: part.age}
	l.buf = payload.Finish(whole, l.buf)
	return whole
}

// MinLinkStateMTU returns the smallest MTUs that let a node's first hello and first advert pass when
// all its neighbours are adjacent. Adverts can be split, but hellos can't. Only on wires do they carry a checksum.
func MinLinkStateMTU(c Config, wired bool) (hello, advert int64) {
	h := &helloPayload{names: c.Names, heard: c.Neighbours, seqno: 1 << 32, sum: checksum{used: wired}}
	header, perLink := fullAdvert(c).partSize()
	return int64(len(h.AppendJSON(nil))), min(largestAdvert(c), header+perLink)
}
