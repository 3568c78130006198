package memory

import (
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// MaxRecord bounds the text of a Record, in bytes: 1 MiB.
const MaxRecord = 1 << 20

// Record is one reflection in the shared memory:
// {"author":"n3","id":"…","text":"…"}. Its id is that of the envelope that published it.
// Only the size of the text matters, so it consists of one repeated letter, except in a
// record of a program.
type Record struct {
	payload.Seal
	codec  *mesh.Codec
	id     trace.EnvelopeID
	name   string // the id as text
	author sim.NodeID
	length int64 // bytes of the text

	outside *outsideRecord // nil: of a built-in node
}

// outsideRecord is what a program wrote.
type outsideRecord struct{ author, text string }

// Records returns a function that writes a record with length bytes of text, at most MaxRecord.
// In a mesh with programs, the message with the record is no longer than what they take.
func Records(c *mesh.Codec, hasPrograms bool) func(id trace.EnvelopeID, author sim.NodeID, length int64) mesh.SealedPayload {
	longest := int64(MaxRecord)
	if hasPrograms {
		longest = maxFrame - frameHead
	}
	return func(id trace.EnvelopeID, author sim.NodeID, length int64) mesh.SealedPayload {
		r := &Record{codec: c, id: id, name: id.String(), author: author, length: min(length, longest)}
		r.complete()
		return r
	}
}

// complete computes the seal.
func (r *Record) complete() {
	var s payload.Writer
	r.render(&s)
	r.Seal = s.Seal()
}

// AppendJSON implements mesh.Payload.
func (r *Record) AppendJSON(b []byte) []byte {
	w := payload.Writer{Text: b, Keep: true}
	r.render(&w)
	return w.Text
}

// render renders the record piece by piece.
func (r *Record) render(w *payload.Writer) {
	w.Text = append(w.Text, `{"author":`...)
	if o := r.outside; o != nil {
		w.Text = trace.AppendJSONString(w.Text, o.author)
		w.Text = append(w.Text, `,"id":`...)
		w.Text = trace.AppendJSONString(w.Text, r.name)
		w.Text = append(w.Text, `,"text":`...)
		w.Text = append(trace.AppendJSONString(w.Text, o.text), '}')
		w.Flush()
		return
	}
	w.Text = r.codec.AppendNode(w.Text, r.author)
	w.Text = append(w.Text, `,"id":"`...)
	w.Text = append(w.Text, r.name...)
	w.Text = append(w.Text, `","text":"`...)
	for left := r.length; left > 0; left -= int64(len(filler)) {
		w.Flush()
		w.Text = append(w.Text, filler[:min(left, int64(len(filler)))]...)
	}
	w.Text = append(w.Text, `"}`...)
	w.Flush()
}

// filler is what texts are made of.
var filler = func() (b [4 << 10]byte) {
	for i := range b {
		b[i] = 'x'
	}
	return b
}()
