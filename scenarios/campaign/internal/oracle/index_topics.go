package oracle

import (
	"strings"

	"meshsim/trace"
)

// topics is a set of event categories. An oracle sees only the events in the topics that it
// requests, so a check on another kind of event must also request that kind.
type topics uint64

// The low bits stand for event kinds. A message topic covers the events that send or offer such a
// message, and those that deliver it, directly or through a session.
const (
	saidCIP topics = 1 << (kindTopics + iota)
	heardCIP
	rttMessages
	routingMessages
	lipMessages
	hcpMessages
	memoryMessages
	rejections // drops by a node, except duplicates

	kindTopics        = 56
	everyKind  topics = 1<<kindTopics - 1
)

// kinds returns the topics for the given event kinds.
func kinds(all ...trace.Kind) (t topics) {
	for _, k := range all {
		t |= 1 << k
	}
	return t
}

// topicsOf returns the topics of an event whose message has the payload p.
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

// isRouting reports whether typ is a message of routing or stores. These go to neighbours only.
func isRouting(typ string) bool {
	return typ == "ROUTE_HELLO" || typ == "LINK_STATE" || typ == "DISTANCE_VECTOR" || typ == "SEQNO_REQUEST" || typ == "ROUTE_ACK" ||
		strings.HasPrefix(typ, "STORE_")
}
