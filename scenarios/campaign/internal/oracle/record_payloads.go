package oracle

import (
	"bytes"
	"strings"

	"meshsim/mesh"
	"meshsim/trace"
)

// payload is the body of a protocol message in its wire format. Rules read this text rather than
// the Go values, so that they see what another implementation would see.
type payload struct {
	text    string
	commas  int32 // see form
	builtIn bool  // written by a protocol, not by an operator
	isCIP   bool

	// parsed caches the parsed text. Most messages are read several times, at the sender and at the
	// receiver.
	parsed any
}

// hear stores the payload of a protocol message. It is called before the event that sends or offers
// the message.
func (r *record) hear(e *mesh.Envelope) {
	if r.full || r.cut || e.Payload == nil || !mesh.IsProtocolType(e.Type) {
		return
	}
	r.buffer = e.Payload.AppendJSON(r.buffer[:0])
	builtIn := true
	switch e.Payload.(type) {
	case mesh.RawPayload, *mesh.OpenPayload:
		builtIn = false
	}
	// Routing sends the same payload to each neighbour in turn, so store it only once.
	if last := len(r.payloads) - 1; last < 0 || r.payloads[last].text != string(r.buffer) || r.payloads[last].builtIn != builtIn {
		text := r.keep(r.buffer)
		r.payloads = append(r.payloads, payload{
			text: text, commas: int32(bytes.Count(r.buffer, []byte{','})), builtIn: builtIn, isCIP: strings.HasPrefix(text, `{"cip":`),
		})
	}
	envelope := int(r.index.envelope(&e.ID))
	for len(r.payloadByEnvelope) <= envelope {
		r.payloadByEnvelope = append(r.payloadByEnvelope, 0)
	}
	r.payloadByEnvelope[envelope] = int32(len(r.payloads))
}

// textsAtOnce is the size in bytes of the blocks that a record allocates for payload texts.
const textsAtOnce = 32 << 10

// keep is like string(text), but avoids an allocation per call.
func (r *record) keep(text []byte) string {
	if r.texts.Cap()-r.texts.Len() < len(text) {
		r.texts.Reset()
		r.texts.Grow(max(len(text), textsAtOnce))
	}
	start := r.texts.Len()
	r.texts.Write(text)
	return r.texts.String()[start:]
}

// noPayload is the payload of events that don't concern a protocol message.
var noPayload = &payload{}

// payloadIn returns the payload of the envelope with the given number.
func (r *record) payloadIn(envelope int32) *payload {
	if int(envelope) >= len(r.payloadByEnvelope) || r.payloadByEnvelope[envelope] == 0 {
		return noPayload
	}
	return &r.payloads[r.payloadByEnvelope[envelope]-1]
}

// payloadOf returns the payload of the message that an event is about.
func (r *record) payloadOf(e *trace.Event) *payload {
	return r.payloadIn(r.index.briefs[e.Seq-1].envelope)
}

// text is a pointer to a parsed message, with only the fields that rules need. read fills it from a
// JSON object.
type text[T any] interface {
	*T
	read(*jsonReader)
}

// textOf returns the parsed message of an event, or nil if the event doesn't concern a protocol
// message. The caller must not modify the result.
func textOf[T any, P text[T]](r *record, e *trace.Event) *T {
	p := r.payloadOf(e)
	if t, ok := p.parsed.(*T); ok || p == noPayload {
		return t
	}
	t := new(T)
	P(t).read(r.readerOf(p))
	p.parsed = t
	return t
}

// readerOf returns a reader at the start of a payload. It is valid until the next call.
func (r *record) readerOf(p *payload) *jsonReader {
	r.reader = newJSONReader(p.text)
	return &r.reader
}
