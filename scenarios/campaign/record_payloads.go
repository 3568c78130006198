package campaign

import (
	"cmp"

	"github.com/tidwall/gjson"

	"meshsim/mesh"
	"meshsim/trace"
)

// payload is what a message of a protocol says, as it is written on the wire. Rules read
// that text and not the values behind it, so that they see what another implementation would.
type payload struct {
	text    string
	builtIn bool // a protocol wrote it, not an operator

	// parsed is what textOf has read. Most messages are needed several times: where they are sent,
	// and where they arrive.
	parsed any
}

// hear keeps the payload of a protocol's message.
func (r *record) hear(e *mesh.Envelope) {
	if r.full || e.Payload == nil || !mesh.IsProtocolType(e.Type) {
		return
	}
	r.buffer = e.Payload.AppendJSON(r.buffer[:0])
	if e.Control {
		if p := r.control[string(r.buffer)]; p != nil {
			r.said[e.ID] = p
			return
		}
	}
	p := &payload{text: string(r.buffer)}
	switch e.Payload.(type) {
	case mesh.RawPayload, *mesh.OpenPayload:
	default:
		p.builtIn = true
	}
	if e.Control {
		r.control[p.text] = p
	}
	r.said[e.ID] = p
}

// noPayload stands for that of an event which is about no message of a protocol.
var noPayload = &payload{}

// payloadOf returns the payload of the message that an event is about.
func (r *record) payloadOf(e *trace.Event) *payload {
	if len(r.payloads) == 0 {
		r.payloads = zeroed(r.payloads, len(r.Events)+1)
	}
	if r.payloads[e.Seq] == nil {
		r.payloads[e.Seq] = cmp.Or(r.said[e.ID], noPayload)
	}
	return r.payloads[e.Seq]
}

// text is a message as far as rules need it. read takes one member of its JSON object.
type text[T any] interface {
	*T
	read(key string, v gjson.Result)
}

// textOf returns the message that an event is about, which must not be changed; nil if it
// is about no message of a protocol.
func textOf[T any, P text[T]](r *record, e *trace.Event) *T {
	p := r.payloadOf(e)
	if t, ok := p.parsed.(*T); ok || p == noPayload {
		return t
	}
	t := readText[T, P](gjson.Parse(p.text))
	p.parsed = &t
	return &t
}

// readText reads a JSON object.
func readText[T any, P text[T]](object gjson.Result) (t T) {
	for key, v := range object.ForEach {
		P(&t).read(key.Str, v)
	}
	return t
}

// readList reads each element of a JSON array.
func readList[T any](array gjson.Result, read func(gjson.Result) T) (all []T) {
	for _, v := range array.ForEach {
		all = append(all, read(v))
	}
	return all
}
