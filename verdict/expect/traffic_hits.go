package expect

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// trafficHits finds the traffic that each fault has hit. A fault hits a sender if it drops one of its packets,
// or if it lies on one of its latest routes and another message follows. Before a stream's first delivery,
// the route of that delivery stands in for the latest one.
type trafficHits struct {
	faults  map[uint64]string // by the number of the event that began them
	begun   []begunFault
	streams orderedSet[stream]      // those with a delivery
	paths   map[stream][]sim.NodeID // of the latest one
	carried orderedSet[sender]      // custom nodes carry their messages, on routes that no event shows
	pending map[sender][]string     // the faults on its routes since its latest message
	hits    orderedSet[hit]
	hitAt   map[hit]clock.Time // the first time
}

type begunFault struct {
	name string
	at   clock.Time
	on   *targets

	isFinal bool // it takes its targets out for good
}

// ends reports whether a fault takes an end of a stream out for good. That stream has nothing to recover.
func (f *begunFault) ends(from, to sim.NodeID) bool {
	return f.isFinal && (f.on.nodes.has[from] || f.on.nodes.has[to])
}

func (f *begunFault) liesOn(route []sim.NodeID) bool {
	return len(route) > 0 && f.on.lieOn(route) && !f.ends(route[0], route[len(route)-1])
}

type sender struct {
	flow trace.Flow
	node sim.NodeID
}

type stream struct {
	sender
	to sim.NodeID
}

type hit struct {
	fault string
	sender
}

func newTrafficHits() *trafficHits {
	return &trafficHits{
		faults: map[uint64]string{}, paths: map[stream][]sim.NodeID{},
		pending: map[sender][]string{}, hitAt: map[hit]clock.Time{},
	}
}

// reads reports whether follow needs a kind of event, besides those of faults. h may be nil.
func (h *trafficHits) reads(k trace.Kind) bool {
	switch k {
	case trace.NodeDown, trace.LinkDown, trace.SessionOffer, trace.EnvelopeSent, trace.EnvelopeDelivered, trace.EnvelopeDropped:
		return h != nil
	}
	return false
}

func (h *trafficHits) follow(s *Set, e *trace.Event) {
	switch e.Kind {
	case trace.FaultBegin:
		h.faults[e.Seq] = e.Name
		if h.find(e.Name) == nil {
			isFinal := slices.Contains(s.endless, e.Name) && s.world.Severity(e.Name).IsFailure()
			h.begun = append(h.begun, begunFault{e.Name, e.T, s.targetsOf(e.Name), isFinal})
		}
		h.examineRoutes(h.find(e.Name))
	case trace.NodeDown, trace.LinkDown: // a drop may name this event instead of its fault
		if fault, found := h.faults[e.Cause]; found {
			h.faults[e.Seq] = fault
		}
	case trace.SessionOffer, trace.EnvelopeSent:
		from := sender{e.Flow, e.Node}
		if e.IsCarried() {
			h.carried.add(from)
		}
		h.noteMessage(from, e.T)
	case trace.EnvelopeDelivered:
		isForNode := e.Destination == e.Node || e.Destination == sim.Everyone
		if isForNode && e.Flow.Name != "" {
			of := stream{sender{e.Flow, e.Origin}, e.Node}
			if !h.streams.has[of] {
				h.examineFirstRoute(of.sender, e)
			}
			h.streams.add(of)
			h.paths[of] = append(h.paths[of][:0], e.Path...)
		}
	case trace.EnvelopeDropped:
		for _, cause := range e.Because {
			if fault, found := h.faults[cause]; found {
				h.noteDrop(fault, e)
			}
		}
	}
}

func (h *trafficHits) find(fault string) *begunFault {
	if i := slices.IndexFunc(h.begun, func(f begunFault) bool { return f.name == fault }); i >= 0 {
		return &h.begun[i]
	}
	return nil
}

func (h *trafficHits) examineRoutes(f *begunFault) {
	for _, of := range h.streams.members {
		if !slices.Contains(h.pending[of.sender], f.name) && f.liesOn(h.paths[of]) {
			h.pending[of.sender] = append(h.pending[of.sender], f.name)
		}
	}
}

func (h *trafficHits) examineFirstRoute(from sender, delivery *trace.Event) {
	for _, f := range h.begun {
		if f.liesOn(delivery.Path) {
			h.add(hit{f.name, from}, f.at)
		}
	}
}

func (h *trafficHits) noteMessage(from sender, t clock.Time) {
	for _, fault := range h.pending[from] {
		h.add(hit{fault, from}, t)
	}
	delete(h.pending, from)
}

func (h *trafficHits) noteDrop(fault string, e *trace.Event) {
	if e.Flow.Name != "" {
		if !h.find(fault).ends(e.Origin, e.Destination) {
			h.add(hit{fault, sender{e.Flow, e.Origin}}, e.T)
		}
		return
	}
	for _, from := range h.carried.members { // a packet of no traffic entry may have carried their messages
		h.add(hit{fault, from}, e.T)
	}
}

func (h *trafficHits) add(one hit, t clock.Time) {
	if !h.hits.has[one] {
		h.hits.add(one)
		h.hitAt[one] = t
	}
}

// firstHit returns when one of some faults first hit the selected senders, or clock.Never. h may be nil.
func (h *trafficHits) firstHit(faults []string, selects func(sender) bool) clock.Time {
	if h == nil {
		return clock.Never
	}
	for _, one := range h.hits.members {
		if slices.Contains(faults, one.fault) && selects(one.sender) {
			return h.hitAt[one]
		}
	}
	return clock.Never
}

// endsOf returns the two ends of each stream of the selected senders. h may be nil.
func (h *trafficHits) endsOf(selects func(sender) bool) (ends [][2]sim.NodeID) {
	if h == nil {
		return nil
	}
	for _, of := range h.streams.members {
		if selects(of.sender) {
			ends = append(ends, [2]sim.NodeID{of.node, of.to})
		}
	}
	return ends
}
