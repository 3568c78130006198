package expect

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// failureHits finds the traffic on whose routes each silent failure lay.
type failureHits struct {
	failures map[uint64]string       // by the number of the event that began them
	streams  orderedSet[stream]      // those with a delivery
	paths    map[stream][]sim.NodeID // of the latest one
	carried  orderedSet[sender]      // custom nodes carry their messages, on routes that no event shows
	examined map[failedLink]bool
	hit      map[string]*orderedSet[sender] // by failure
}

type sender struct {
	flow trace.Flow
	node sim.NodeID
}

type stream struct {
	sender
	to sim.NodeID
}

type failedLink struct {
	failure string
	a, b    sim.NodeID
}

func newFailureHits() *failureHits {
	return &failureHits{
		failures: map[uint64]string{}, paths: map[stream][]sim.NodeID{},
		examined: map[failedLink]bool{}, hit: map[string]*orderedSet[sender]{},
	}
}

// reads reports whether follow needs a kind of event, besides those of faults. h may be nil.
func (h *failureHits) reads(k trace.Kind) bool {
	switch k {
	case trace.NodeDown, trace.LinkDown, trace.SessionOffer, trace.EnvelopeDelivered, trace.EnvelopeDropped:
		return h != nil
	}
	return false
}

func (h *failureHits) follow(s *Set, e *trace.Event) {
	switch e.Kind {
	case trace.FaultBegin:
		if s.severityOf(e.Name) == outage.SilentFailure {
			h.failures[e.Seq] = e.Name
			h.hit[e.Name] = &orderedSet[sender]{}
		}
	case trace.NodeDown, trace.LinkDown: // a drop may name this event instead of its fault
		if failure, found := h.failures[e.Cause]; found {
			h.failures[e.Seq] = failure
		}
	case trace.SessionOffer:
		if e.IsCarried() {
			h.carried.add(sender{e.Flow, e.Node})
		}
	case trace.EnvelopeDelivered:
		isForNode := e.Destination == e.Node || e.Destination == sim.Everyone
		if isForNode && e.Flow.Name != "" {
			of := stream{sender{e.Flow, e.Origin}, e.Node}
			h.streams.add(of)
			h.paths[of] = append(h.paths[of][:0], e.Path...)
		}
	case trace.EnvelopeDropped:
		for _, cause := range e.Because {
			if failure, found := h.failures[cause]; found {
				h.noteDrop(failure, e)
			}
		}
	}
}

func (h *failureHits) noteDrop(failure string, e *trace.Event) {
	hit := h.hit[failure]
	if !e.Control {
		hit.add(sender{e.Flow, e.Origin})
	}
	if e.Flow.Name != "" {
		return
	}
	// A packet of no traffic entry may have carried a message, or offered one that then never enters the link.
	for _, from := range h.carried.members {
		hit.add(from)
	}
	link := failedLink{failure, e.Node, e.Peer}
	if h.examined[link] {
		return
	}
	h.examined[link] = true
	for _, of := range h.streams.members {
		if link.liesOn(h.paths[of]) {
			hit.add(of.sender)
		}
	}
}

func (l failedLink) liesOn(path []sim.NodeID) bool {
	a, b := slices.Index(path, l.a), slices.Index(path, l.b)
	return min(a, b) >= 0 && max(a, b)-min(a, b) == 1
}
