package record

import (
	"bytes"
	"strings"

	"meshsim/mesh"
	"meshsim/trace"
)

// Payload is the body of a protocol message in its wire format. Rules read this text rather than
// the Go values, so that they see what another implementation would see.
type Payload struct {
	Text    string
	Commas  int32 // see form
	BuiltIn bool  // written by a protocol, not by an operator
	IsCIP   bool

	// Parsed caches the parsed text. Most messages are read several times, at the sender and at the
	// receiver.
	Parsed any
}

// member returns the first string with a key, or "". The text must be canonical, and the string without escapes.
func (p *Payload) member(key string) string {
	_, rest, _ := strings.Cut(p.Text, `"`+key+`":"`)
	value, _, _ := strings.Cut(rest, `"`)
	return value
}

// hear stores the payload of a protocol message. It is called before the event that sends or offers
// the message.
func (r *Run) hear(e *mesh.Envelope) {
	if r.Full || r.Cut || e.Payload == nil || !mesh.IsProtocolType(e.Type) {
		return
	}
	r.buffer = e.Payload.AppendJSON(r.buffer[:0])
	builtIn := true
	switch e.Payload.(type) {
	case mesh.RawPayload, *mesh.OpenPayload:
		builtIn = false
	}
	r.addPayload(&e.ID, builtIn)
}

// SetPayload stores the payload of an envelope, for tests that doctor a run.
func (r *Run) SetPayload(id trace.EnvelopeID, text string, builtIn bool) {
	r.buffer = append(r.buffer[:0], text...)
	r.addPayload(&id, builtIn)
}

// addPayload stores the buffer as the payload of an envelope.
func (r *Run) addPayload(id *trace.EnvelopeID, builtIn bool) {
	// Routing sends the same payload to each neighbour in turn, so store it only once.
	if last := len(r.payloads) - 1; last < 0 || r.payloads[last].Text != string(r.buffer) || r.payloads[last].BuiltIn != builtIn {
		text := r.keep(r.buffer)
		r.payloads = append(r.payloads, Payload{
			Text: text, Commas: int32(bytes.Count(r.buffer, []byte{','})), BuiltIn: builtIn,
			IsCIP: strings.HasPrefix(text, `{"cip":`) || !builtIn && strings.Contains(text, `,"cip":`), // external messages may have more members
		})
	}
	envelope := int(r.Index.envelope(id))
	for len(r.payloadByEnvelope) <= envelope {
		r.payloadByEnvelope = append(r.payloadByEnvelope, 0)
	}
	r.payloadByEnvelope[envelope] = int32(len(r.payloads))
}

// textsAtOnce is the size in bytes of the blocks that a record allocates for payload texts.
const textsAtOnce = 32 << 10

// keep is like string(text), but avoids an allocation per call.
func (r *Run) keep(text []byte) string {
	if r.texts.Cap()-r.texts.Len() < len(text) {
		r.texts.Reset()
		r.texts.Grow(max(len(text), textsAtOnce))
	}
	start := r.texts.Len()
	r.texts.Write(text)
	return r.texts.String()[start:]
}

// noPayload is the payload of events that don't concern a protocol message.
var noPayload = &Payload{}

// payloadIn returns the payload of the envelope with the given number.
func (r *Run) payloadIn(envelope int32) *Payload {
	if int(envelope) >= len(r.payloadByEnvelope) || r.payloadByEnvelope[envelope] == 0 {
		return noPayload
	}
	return &r.payloads[r.payloadByEnvelope[envelope]-1]
}

// PayloadOf returns the payload of the message that an event is about.
func (r *Run) PayloadOf(e *trace.Event) *Payload {
	return r.payloadIn(r.Index.Briefs[e.Seq-1].Envelope)
}
