package mesh

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// defaultEpoch is the date of virtual time 0 for a Router without a Codec.
var defaultEpoch = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

// messageHead is what HCP and LIP messages repeat of their envelope.
type messageHead struct {
	codec                  *Codec
	id                     trace.EnvelopeID
	created                clock.Time
	sender, receiver       sim.NodeID
	senderKey, receiverKey *PublicKey
}

// headedPayload is a payload with a messageHead.
type headedPayload interface {
	SealedPayload
	// setHead completes the payload. It renders into buf and returns it for reuse.
	setHead(h messageHead, buf []byte) []byte
}

// headOf returns the head of the message in an envelope that is complete except for its
// payload and signature.
func (r *Router) headOf(e *Envelope) messageHead {
	h := messageHead{
		codec: r.NamesAndDates(), id: e.ID, created: e.Created,
		sender: e.Origin, receiver: e.Destination, senderKey: r.identity.public,
	}
	if r.author != nil {
		h.senderKey = r.author.identity.public
	}
	if !e.Broadcast() {
		h.receiverKey = r.Pinned(e.Destination)
	}
	return h
}

// NamesAndDates returns the codec for what the node writes.
func (r *Router) NamesAndDates() *Codec {
	if r.codec == nil {
		r.codec = NewCodec(r.author.keys, defaultEpoch)
	}
	return r.codec
}

// appendID appends the id of the message.
func (h *messageHead) appendID(b []byte) []byte {
	return appendUUID(append(b, `"msg_id":`...), h.id)
}

// appendEnds appends receiver and sender.
func (h *messageHead) appendEnds(b []byte) []byte {
	b = append(b, `"receiver":{"agent_id":`...)
	b = h.codec.AppendNode(b, h.receiver)
	b = append(b, `,"fingerprint":`...)
	b = AppendFingerprint(b, h.receiverKey)
	b = append(b, `},"sender":{"agent_id":`...)
	b = h.codec.AppendNode(b, h.sender)
	b = append(b, `,"fingerprint":`...)
	b = AppendFingerprint(b, h.senderKey)
	return append(b, '}')
}

// appendTimestamp appends the date of the message.
func (h *messageHead) appendTimestamp(b []byte) []byte {
	b = append(b, `"timestamp":"`...)
	b = h.created.AppendRFC3339(b, h.codec.epoch)
	return append(b, '"')
}
