package memory

import (
	"github.com/zeebo/xxh3"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/trace"
)

// ReadOutside reads a message from a program, or one that was submitted as JSON.
func (m *Replica) ReadOutside(c *mesh.Context, e *mesh.Envelope, p mesh.RawPayload) mesh.Payload {
	o := payload.ReadObject(p)
	switch e.Type {
	case TypePushReflection:
		if r := recordFromOutside(c.Router().NamesAndDates(), o); r != nil {
			return r
		}
		return nil
	case typeSyncRequest:
		return &syncRequest{
			end: o.Number("end"), limit: o.Number("limit"), log: o.Number("log"), since: o.Number("position"),
			fromOutside: !o.Has("log"),
		}
	}
	chunk := &syncChunk{first: o.Number("position"), end: o.Number("end"), log: o.Number("log"), since: o.Number("since")}
	for _, of := range o.Objects("chunk") {
		if r := recordFromOutside(c.Router().NamesAndDates(), of); r != nil {
			chunk.records = append(chunk.records, r)
		}
	}
	return chunk
}

// recordFromOutside returns a record as a program wrote it, or nil if it has no id. An id
// may be any text.
func recordFromOutside(c *mesh.Codec, o payload.Object) *Record {
	name := o.Text("id")
	if name == "" {
		return nil
	}
	id, ok := payload.ParseUUID(name)
	if !ok {
		id = trace.EnvelopeID(xxh3.HashString128(name).Bytes())
	}
	r := &Record{codec: c, id: id, name: name, outside: &outsideRecord{o.Text("author"), o.Text("text")}}
	r.complete()
	return r
}
