package observe

import (
	"iter"

	"meshsim/sim"
	"meshsim/trace"
)

// stop is a dropped or suppressed packet of an application's message. It keeps the message from
// crossing one link, or all links from one node.
type stop struct {
	from, to sim.NodeID   // to is sim.Everyone for all links
	reason   trace.Reason // NoReason if the sender chose other links
	layer    trace.Layer

	noContact bool // the link was down, but no fault had taken it down
	derived   bool // it follows from the forwarding graph, and has no event

	seq   uint64 // of the drop, or of the event that a suppression follows
	fault uint64 // the first of that event's further causes, or 0

	blamed   blamedDeliveries
	detoured blamedDeliveries // those of them that the hop limit may have prevented too
	next     int32            // in stopLists.stops; 0 ends a list
}

// blamedDeliveries counts the lost deliveries that traffic.lost_by attributes to a stop.
type blamedDeliveries struct{ honest, others int32 }

// stopOf returns the stop that an envelope_dropped or envelope_suppressed describes.
func stopOf(e *trace.Event) stop {
	s := stop{from: e.Node, to: sim.Everyone, reason: e.Reason, layer: e.Layer, seq: e.Seq}
	if e.Kind == trace.EnvelopeSuppressed {
		s.seq = e.Cause
	}
	if len(e.Because) > 0 {
		s.fault = e.Because[0]
	}
	switch {
	case e.Peer < 0 && e.Reason.ByHandler(): // a message to the node itself
		s.to = e.Node
	case e.Peer < 0:
	case e.ByReceiver(), e.Layer == trace.Node && !e.Reason.AtRelay():
		s.from, s.to = e.Peer, e.Node
	case e.Layer == trace.Wire:
		s.to, s.noContact = e.Peer, e.Reason == trace.LinkIsDown && s.fault == 0
	}
	return s
}

// outranks reports whether s explains a miss better than another stop at the same distance from the
// receiver. other may be nil.
func (s *stop) outranks(other *stop) bool {
	switch {
	case other == nil:
		return true
	case s.seq >= other.seq:
		return s.reason.Outranks(other.reason)
	}
	return !other.reason.Outranks(s.reason)
}

// stopLists holds the stops of each envelope that the ledger knows. The lists share one array, so
// that they don't allocate in the steady state.
type stopLists struct {
	stops []stop // the first one is unused
	free  int32
	heads []stopList // by the envelope's place in the ledger
}

type stopList struct {
	// These tell the envelope from earlier ones in the same place. The id alone doesn't, since a delayed
	// envelope can return after the ledger has forgotten it.
	id    trace.EnvelopeID
	older uint64

	first       int32
	destination sim.NodeID // of the envelope, once the list is open
}

// head returns the start of an envelope's list. It is valid until the next call.
func (l *stopLists) head(a *account) *int32 {
	if more := int(a.place) + 1 - len(l.heads); more > 0 {
		l.heads = append(l.heads, make([]stopList, more)...)
	}
	h := &l.heads[a.place]
	if h.id != a.id || h.older != a.older {
		l.remove(&h.first, everyStop)
		h.id, h.older = a.id, a.older
	}
	return &h.first
}

// open is like head, and records the envelope's destination.
func (l *stopLists) open(a *account, destination sim.NodeID) *int32 {
	head := l.head(a)
	l.heads[a.place].destination = destination
	return head
}

func everyStop(*stop) bool { return true }

// add adds a stop to the front of a list, and returns its index. It may move all stops.
func (l *stopLists) add(head *int32, s stop) int32 {
	if l.free == 0 {
		l.free = int32(max(len(l.stops), 1))
		l.stops = append(l.stops, make([]stop, int(l.free)+1-len(l.stops))...)
	}
	i := l.free
	l.free, s.next = l.stops[i].next, *head
	l.stops[i], *head = s, i
	return i
}

// at returns a stop, or nil for the index 0.
func (l *stopLists) at(i int32) *stop {
	if i == 0 {
		return nil
	}
	return &l.stops[i]
}

// all yields the stops of a list with their indices, newest first.
func (l *stopLists) all(first int32) iter.Seq2[int32, *stop] {
	return func(yield func(int32, *stop) bool) {
		for i := first; i != 0 && yield(i, &l.stops[i]); i = l.stops[i].next {
		}
	}
}

// remove removes the stops that meet a condition from a list.
func (l *stopLists) remove(link *int32, condition func(*stop) bool) {
	for *link != 0 {
		if i, s := *link, &l.stops[*link]; condition(s) {
			*link, s.next, l.free = s.next, l.free, i
		} else {
			link = &s.next
		}
	}
}
