package oracle

import (
	"strings"

	"meshsim/trace"
)

// topics is a set of things that events are about. An oracle names those that it needs, and is
// spared all other events: one that comes to read a further kind must name that too.
type topics uint64

// The lower bits are the kinds of events. A topic of messages has the events in which a node sends
// or offers one, and those in which it is delivered, directly or by a session.
const (
	saidCIP topics = 1 << (kindTopics + iota)
	heardCIP
	rttMessages
	routingMessages
	lipMessages
	hcpMessages
	memoryMessages
	rejections // drops by a node, except those of duplicates

	kindTopics        = 56
	everyKind  topics = 1<<kindTopics - 1
)

// kinds returns the topics of all events of these kinds.
func kinds(all ...trace.Kind) (t topics) {
	for _, k := range all {
		t |= 1 << k
	}
	return t
}

// topicsOf returns what an event is about, given the payload of its message.
func topicsOf(e *trace.Event, p *payload) topics {
	t := kinds(e.Kind)
	switch e.Kind {
	case trace.EnvelopeSent, trace.SessionOffer:
		if t |= topicOfType(e.Type); p.isCIP {
			t |= saidCIP
		}
	case trace.EnvelopeDelivered, trace.SessionDeliver:
		if t |= topicOfType(e.Type); p.isCIP {
			t |= heardCIP
		}
	case trace.EnvelopeDropped:
		if e.Layer == trace.Node && e.Reason != trace.Duplicate || e.Reason.ByHandler() || e.Reason == trace.BadSignature {
			t |= rejections
		}
	}
	return t
}

func topicOfType(typ string) topics {
	switch {
	case strings.HasPrefix(typ, "RTT_"):
		return rttMessages
	case isRouting(typ):
		return routingMessages
	case strings.HasPrefix(typ, "LIP_"):
		return lipMessages
	case strings.HasPrefix(typ, "HCP_"):
		return hcpMessages
	case typ == "PUSH_REFLECTION", strings.HasPrefix(typ, "SYNC_GRAPH_"):
		return memoryMessages
	}
	return 0
}

// isRouting reports whether nodes learn routes by messages of a type. Those go to neighbours only.
func isRouting(typ string) bool {
	return typ == "ROUTE_HELLO" || typ == "LINK_STATE" || typ == "DISTANCE_VECTOR" || typ == "SEQNO_REQUEST"
}
