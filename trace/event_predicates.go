package trace

import (
	"strings"

	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
)

// IsFloodAck reports whether an event's envelope is an acknowledgement of managed flooding. Its frames
// count as acknowledgements, although their events don't have Ack.
func (e *Event) IsFloodAck() bool { return e.Control && e.Type == msgtype.FloodAck }

// Segment reports whether an event is about an envelope that carries a message of a
// session.
func (e *Event) Segment() bool {
	return (e.Kind.OfEnvelope() || e.Kind == EnvelopeSuppressed) && e.Type == "RTT_DATA"
}

// IsCarried reports whether an event offers or delivers a message that custom nodes carry in envelopes
// of their own. No session has such a message, and no event links it to those envelopes.
func (e *Event) IsCarried() bool {
	return e.Kind == SessionOffer && e.Channel == "" || e.Kind == SessionDeliver && e.Session == 0
}

// OfStoreProtocol reports whether the event is about one of the control messages with which
// neighbours compare their stores. These are never stored, unlike a message of the same type that an
// application submits to a peer.
func (e *Event) OfStoreProtocol() bool {
	return e.Flow.Name == "" && e.Destination == sim.Everyone && strings.HasPrefix(e.Type, "STORE_")
}

// LeavesStore reports whether the event takes its message out of its node's store, if it is there.
func (e *Event) LeavesStore() bool {
	if e.Kind == EnvelopeDropped {
		return e.Peer == sim.NoNode && (e.Reason == BufferFull || e.Reason == Expired || e.Reason == NodeIsDown)
	}
	return e.Kind == StorePut && e.Copies == 0
}

// EndsTransfer reports whether a message leaves its node's store because its transfer to Peer is complete.
func (e *Event) EndsTransfer() bool {
	return e.Kind == StorePut && e.Copies == 0 && e.Peer != sim.NoNode
}

// AwaitsSender reports whether the event is a message_unsent whose message may still be sent.
func (e *Event) AwaitsSender() bool { return e.Kind == MessageUnsent && e.Reason == NoReason }

// LacksHops reports whether an event delivers a carried message from another node without stating its SegmentHops.
func (e *Event) LacksHops() bool {
	return e.Kind == SessionDeliver && e.IsCarried() && e.SegmentHops == 0 && e.Node != e.Peer
}
