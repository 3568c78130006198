package oracle

import (
	"bytes"
	"strings"

	"meshsim/mesh"
	"meshsim/trace"
)

// payload is what a message of a protocol says, as it is written on the wire. Rules read
// that text and not the values behind it, so that they see what another implementation would.
type payload struct {
	text    string
	commas  int32 // see form
	builtIn bool  // a protocol wrote it, not an operator
	isCIP   bool

	// parsed is what has been read of the text. Most messages are needed several times: where
	// they are sent, and where they arrive.
	parsed any
}

// hear keeps the payload of a protocol's message, before the event that sends or offers it.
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
	// Routing says the same to one neighbour after the other.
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

// textsAtOnce is for how many bytes of texts a record allocates at a time.
const textsAtOnce = 32 << 10

// keep is string(text) without an allocation for each text.
func (r *record) keep(text []byte) string {
	if r.texts.Cap()-r.texts.Len() < len(text) {
		r.texts.Reset()
		r.texts.Grow(max(len(text), textsAtOnce))
	}
	start := r.texts.Len()
	r.texts.Write(text)
	return r.texts.String()[start:]
}

// noPayload stands for that of an event which is about no message of a protocol.
var noPayload = &payload{}

// payloadIn returns the payload of the envelope with a number.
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

// text is a message as far as rules need it. read takes it from its JSON object.
type text[T any] interface {
	*T
	read(*jsonReader)
}

// textOf returns the message that an event is about, which must not be changed; nil if it
// is about no message of a protocol.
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
	r.reader = jsonReader{text: p.text}
	return &r.reader
}
