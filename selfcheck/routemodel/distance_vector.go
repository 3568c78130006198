package routemodel

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// maxVectorEntries is the number of destinations in one DISTANCE_VECTOR.
const maxVectorEntries = 16

// vectorModel is the model of distance_vector.
type vectorModel struct {
	*learner
	// These survive every crash.
	seqno    uint64
	feasible []routingEntry // the feasibility distance, by destination

	destinations []vectorDestination
	lastChange   routingReason
}

type vectorDestination struct {
	offers    []vectorOffer // by link
	route     vectorRoute
	changed   bool   // it is in the current batch
	inherited bool   // its feasibility distance predates the latest crash
	starved   bool   // it needs a new sequence number
	requested uint64 // the highest number that the node asked for since its last tick
	awaited   uint64 // the number in its latest request
}

// vectorOffer is a neighbour's latest entry for a destination.
type vectorOffer struct {
	routingEntry
	valid bool
}

type vectorRoute struct {
	pathLabel
	seqno uint64
}

var noVectorRoute = vectorRoute{pathLabel: pathLabel{next: sim.NoNode}}

func (m *vectorModel) forbids(s *routingStep) (rule, why string) {
	switch {
	case s.typ == "SEQNO_REQUEST":
		return "R23", "it needs no new sequence number, and has no request to relay or repeat"
	case s.typ != "":
		return "R19", "no route has changed, and no periodic advert is due"
	}
	next := m.destinations[s.node].route.next
	if i := m.index(next); i >= 0 && s.route.next != next && m.neighbours[i].hello != nil && m.ticks-m.neighbours[i].tick >= m.suspectTicks {
		return "R12", fmt.Sprintf("%s counts as up until %v", m.Name(next), m.neighbours[i].upUntil)
	}
	return m.feasibilityRule(s.node, "R7"), fmt.Sprintf("its best feasible route is %s, given the feasibility distance %v with sequence number %d",
		m.routeText(m.destinations[s.node].route.pathLabel), m.feasible[s.node].cost, m.feasible[s.node].seqno)
}

// feasibilityRule returns R9 in place of a rule if a destination's feasibility distance predates a crash.
func (m *vectorModel) feasibilityRule(to sim.NodeID, rule string) string {
	if rule == "R7" && m.destinations[to].inherited {
		return "R9"
	}
	return rule
}

func (m *vectorModel) start(uint64) {
	m.advertised, m.destinations = m.ticks, make([]vectorDestination, len(m.byRank))
	offers := make([]vectorOffer, len(m.byRank)*len(m.links))
	for i := range m.destinations {
		m.destinations[i] = vectorDestination{offers: offers[i*len(m.links):][:len(m.links)], route: noVectorRoute, inherited: m.feasible[i].seqno > 0}
	}
}

func (m *vectorModel) adjacencyChanged(link int, rule, why string) {
	if m.neighbours[link].adjacent {
		m.advertise("R19", why, []sim.NodeID{m.links[link].to}, m.inFullAdvert)
	} else {
		for _, d := range m.destinations {
			d.offers[link] = vectorOffer{}
		}
	}
	m.chooseAll(cmp.Or(rule, "R7"), why)
}

func (m *vectorModel) costChanged() { m.chooseAll("R7", "a link's mean latency has changed") }

func (m *vectorModel) receive(e *trace.Event, text *routingText) {
	if e.Type == "SEQNO_REQUEST" {
		m.answer(e.Peer, text)
		return
	}
	link := m.index(e.Peer)
	for _, entry := range text.entries {
		if link >= 0 && entry.node != m.self {
			m.destinations[entry.node].offers[link] = vectorOffer{entry, entry.cost != noCost}
			m.choose("R7", "that is its best feasible route", entry.node)
		}
	}
}

func (m *vectorModel) answer(from sim.NodeID, request *routingText) {
	d := &m.destinations[request.node]
	if request.node == m.self && request.seqno > m.seqno {
		m.seqno++
	}
	if request.node == m.self || d.route.next != sim.NoNode && d.route.seqno >= request.seqno {
		d.changed, m.lastChange = true, routingReason{"R20", "it can answer a request"}
		m.batch()
	} else if d.route.next != sim.NoNode {
		m.request("R20", "it can't answer that request", *request, m.adjacent(from))
	}
}

// request sends a request, unless the node has asked for as much since its last tick.
func (m *vectorModel) request(rule, why string, text routingText, to []sim.NodeID) {
	if d := &m.destinations[text.node]; text.seqno > d.requested {
		d.requested, d.awaited = text.seqno, text.seqno
		m.send(routingStep{rule: rule, why: why, typ: "SEQNO_REQUEST", routingText: text, to: to, radiated: true})
	}
}

func (m *vectorModel) requestStarved() {
	for _, to := range m.byRank {
		if m.destinations[to].starved {
			request := routingText{node: to, seqno: m.feasible[to].seqno + 1}
			m.request("R20", "its shortest route is infeasible", request, m.adjacent(sim.NoNode))
		}
	}
}

func (m *vectorModel) tick() {
	for i := range m.destinations {
		m.destinations[i].requested = 0
	}
	m.requestStarved()
	m.retransmit()
	if m.ticks-m.advertised >= m.refresh {
		m.advertised = m.ticks
		m.advertiseAll("R19", "its advertisement interval is over")
	}
}

func (m *vectorModel) endBatch() {
	m.advertise(m.lastChange.rule, m.lastChange.why, m.adjacent(sim.NoNode), func(to sim.NodeID) bool { return m.destinations[to].changed })
	for i := range m.destinations {
		m.destinations[i].changed = false
	}
	m.requestStarved()
}

// inFullAdvert reports whether a full advertisement has a route or a retraction for a destination (R19).
func (m *vectorModel) inFullAdvert(to sim.NodeID) bool {
	return to == m.self || m.destinations[to].route.next != sim.NoNode || m.feasible[to].seqno > 0
}

func (m *vectorModel) advertiseAll(rule, why string) {
	m.advertise(rule, why, m.adjacent(sim.NoNode), m.inFullAdvert)
}

func (m *vectorModel) advertise(rule, why string, neighbours []sim.NodeID, include func(sim.NodeID) bool) {
	var entries []routingEntry
	for _, to := range m.byRank {
		switch d := &m.destinations[to]; {
		case !include(to):
		case to == m.self:
			entries = append(entries, routingEntry{to, 0, m.seqno})
		case d.route.next == sim.NoNode:
			entries = append(entries, routingEntry{to, noCost, 0})
		case m.forging:
			entries = append(entries, forgedRoute(to, d.offers))
		default:
			entries = append(entries, routingEntry{to, d.route.cost, d.route.seqno})
		}
	}
	for part := range slices.Chunk(entries, maxVectorEntries) {
		m.send(routingStep{rule: rule, why: why, typ: "DISTANCE_VECTOR", routingText: routingText{entries: part}, to: neighbours, radiated: len(neighbours) > 1})
	}
}

func (m *vectorModel) chooseAll(rule, why string) {
	for to := range sim.NodeID(len(m.destinations)) {
		m.choose(rule, why, to)
	}
}

// improves is the feasibility condition: a newer sequence number, or the same one with a lower metric.
func improves(e, distance routingEntry) bool {
	return e.seqno > distance.seqno || e.seqno == distance.seqno && e.cost < distance.cost
}

// choose selects the route to a destination.
func (m *vectorModel) choose(rule, why string, to sim.NodeID) {
	d, distance := &m.destinations[to], &m.feasible[to]
	best := m.shortest(d, d.route.next, func(o routingEntry) bool { return improves(o, *distance) })
	refused := m.shortest(d, sim.NoNode, func(o routingEntry) bool { return !improves(o, *distance) })
	rule = m.feasibilityRule(to, rule)
	if own := (routingEntry{to, best.cost, best.seqno}); best.next != sim.NoNode && improves(own, *distance) {
		*distance, d.inherited = own, false
	}
	starved := refused.next != sim.NoNode && (best.next == sim.NoNode || refused.cost < best.cost && refused.seqno == distance.seqno)
	if starved && !d.starved || best != d.route {
		m.batch()
	}
	if !best.sameRoute(d.route.pathLabel) {
		m.changeRoute(rule, why, to, best.pathLabel, best.seqno)
	}
	if best != d.route {
		d.changed, m.lastChange = true, routingReason{"R14", "it has batched route changes for 20 ms"}
	}
	d.route, d.starved = best, starved
}

// shortest returns the shortest route among some offers of adjacent neighbours. Among equals it keeps
// the current next hop, or else follows rank.
func (m *vectorModel) shortest(d *vectorDestination, current sim.NodeID, eligible func(routingEntry) bool) vectorRoute {
	best := noVectorRoute
	for i := range d.offers {
		offer, link := &d.offers[i], &m.links[i]
		if !offer.valid || !m.neighbours[i].adjacent || !eligible(offer.routingEntry) {
			continue
		}
		cost := offer.cost + max(link.cost, 1)
		if best.next == sim.NoNode || cost < best.cost || cost == best.cost && best.next != current && (link.to == current || m.ranking.Less(link.to, best.next)) {
			best = vectorRoute{pathLabel{cost: cost, next: link.to}, offer.seqno}
		}
	}
	return best
}
