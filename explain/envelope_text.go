package explain

import (
	"meshsim/mesh"
	"meshsim/trace"
)

// EnvelopeText writes the envelopes of a run as they go over the wire. Its Sent is an
// Options.OnSent.
type EnvelopeText struct {
	codec *mesh.Codec
	sent  *mesh.Envelope
	text  []byte
}

// NewEnvelopeText returns the EnvelopeText of a run.
func NewEnvelopeText(h trace.Header) *EnvelopeText {
	return &EnvelopeText{codec: mesh.NewCodec(h.Names, h.Epoch)}
}

// Sent takes the envelope whose envelope_sent comes next.
func (t *EnvelopeText) Sent(e *mesh.Envelope) { t.sent = e }

// Latest returns the envelope of the latest call of Sent.
func (t *EnvelopeText) Latest() *mesh.Envelope { return t.sent }

// JSON returns the latest envelope as JSON. It is valid until the next call, and must be
// called while envelope_sent is being emitted.
func (t *EnvelopeText) JSON() []byte {
	t.text = t.codec.AppendEnvelope(t.text[:0], t.sent)
	return t.text
}
