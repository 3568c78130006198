package mesh

import "strconv"

// Message types of the shared memory.
const (
	TypePushReflection = "PUSH_REFLECTION" // its payload is a Record
	typeSyncRequest    = "SYNC_GRAPH_REQUEST"
	typeSyncChunk      = "SYNC_GRAPH_CHUNK"
)

// syncRequest requests a chunk of a log:
// {"end":5,"limit":32,"log":1,"position":64,"since":null}. Programs expect since, and
// ignore it.
type syncRequest struct {
	seal
	end   uint64 // of the requester's own log; above 0 it shows that records exist
	limit uint64 // most records wanted
	log   uint64 // the log that since refers to; 0: none known
	since uint64 // position of the first record wanted
	sum   uint32 // checksum of the requester's records; 0: none

	fromOutside bool // by a program, which asks once for all that it can get
}

// AppendJSON implements Payload.
func (q *syncRequest) AppendJSON(b []byte) []byte {
	w := sealer{text: b, keep: true}
	q.render(&w)
	return w.text
}

func (q *syncRequest) render(w *sealer) {
	w.number(`{"end":`, q.end)
	w.number(`,"limit":`, q.limit)
	w.number(`,"log":`, q.log)
	w.number(`,"position":`, q.since)
	w.text = append(w.text, `,"since":null`...)
	if q.sum != 0 {
		w.number(`,"sum":`, uint64(q.sum))
	}
	w.text = append(w.text, '}')
}

// syncChunk is part of a log:
// {"chunk":[…],"chunk_size":1,"end":65,"log":1,"position":64,"since":64}.
type syncChunk struct {
	seal
	first   uint64    // position of the first record; after since if earlier ones were dropped
	end     uint64    // of the log
	log     uint64    // its id; 0: of a program, which has none
	records []*Record // chunk_size of them
	since   uint64    // as requested; 0 if that referred to another log
}

// AppendJSON implements Payload.
func (p *syncChunk) AppendJSON(b []byte) []byte {
	w := sealer{text: b, keep: true}
	p.render(&w)
	return w.text
}

func (p *syncChunk) render(w *sealer) {
	w.text = append(w.text, `{"chunk":[`...)
	for i, r := range p.records {
		if i > 0 {
			w.text = append(w.text, ',')
		}
		r.render(w)
	}
	w.number(`],"chunk_size":`, uint64(len(p.records)))
	w.number(`,"end":`, p.end)
	w.number(`,"log":`, p.log)
	w.number(`,"position":`, p.first)
	w.number(`,"since":`, p.since)
	w.text = append(w.text, '}')
}

// number renders a number after a text. It is small enough to be inlined, which makes the copy of
// a constant text a few stores.
func (s *sealer) number(before string, v uint64) {
	s.text = strconv.AppendUint(append(s.text, before...), v, 10)
}
