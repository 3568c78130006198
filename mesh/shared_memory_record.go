package mesh

import (
	"github.com/zeebo/xxh3"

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
	seal
	codec  *Codec
	id     trace.EnvelopeID
	name   string // the id as text
	author sim.NodeID
	length int64 // bytes of the text

	outside *outsideRecord // nil: of a built-in node
}

// outsideRecord is what a program wrote.
type outsideRecord struct{ author, text string }

// NewRecord returns a record with length bytes of text, at most MaxRecord.
func (c *Codec) NewRecord(id trace.EnvelopeID, author sim.NodeID, length int64) SealedPayload {
	r := &Record{codec: c, id: id, name: id.String(), author: author, length: min(length, MaxRecord)}
	r.complete()
	return r
}

// NewFramedRecord is NewRecord for a mesh with programs: the message with the record is no
// longer than what they take.
func (c *Codec) NewFramedRecord(id trace.EnvelopeID, author sim.NodeID, length int64) SealedPayload {
	return c.NewRecord(id, author, min(length, maxFrame-frameHead))
}

// complete computes the seal.
func (r *Record) complete() {
	var s sealer
	r.render(&s)
	r.seal = s.seal()
}

// AppendJSON implements Payload.
func (r *Record) AppendJSON(b []byte) []byte {
	w := sealer{text: b, keep: true}
	r.render(&w)
	return w.text
}

// render renders the record piece by piece.
func (r *Record) render(w *sealer) {
	w.text = append(w.text, `{"author":`...)
	if o := r.outside; o != nil {
		w.text = trace.AppendJSONString(w.text, o.author)
		w.text = append(w.text, `,"id":`...)
		w.text = trace.AppendJSONString(w.text, r.name)
		w.text = append(w.text, `,"text":`...)
		w.text = append(trace.AppendJSONString(w.text, o.text), '}')
		w.flush()
		return
	}
	w.text = r.codec.appendNode(w.text, r.author)
	w.text = append(w.text, `,"id":"`...)
	w.text = append(w.text, r.name...)
	w.text = append(w.text, `","text":"`...)
	for left := r.length; left > 0; left -= int64(len(filler)) {
		w.flush()
		w.text = append(w.text, filler[:min(left, int64(len(filler)))]...)
	}
	w.text = append(w.text, `"}`...)
	w.flush()
}

// filler is what texts are made of.
var filler = func() (b [4 << 10]byte) {
	for i := range b {
		b[i] = 'x'
	}
	return b
}()

// sealer computes the seal of a payload that is rendered piece by piece, because its
// content may be too long to be rendered as a whole. With keep it collects the text
// instead.
type sealer struct {
	text []byte // rendered since the last flush
	keep bool
	size int64
	hash xxh3.Hasher
}

// flush adds the rendered text to the seal.
func (s *sealer) flush() {
	if s.keep {
		return
	}
	s.size += int64(len(s.text))
	s.hash.Write(s.text) // never fails
	s.text = s.text[:0]
}

// seal returns the seal of everything rendered, and resets the sealer.
func (s *sealer) seal() seal {
	if text := s.text; s.size == 0 { // in one piece, as most are
		s.text = text[:0]
		return sealOf(text)
	}
	s.flush()
	sealed := seal{size: s.size, code: s.hash.Sum64()}
	s.size = 0
	s.hash.Reset()
	return sealed
}
