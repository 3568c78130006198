package memory

import (
	"meshsim/internal/usercode"
	"meshsim/mesh/internal/payload"
)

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
	payload.Seal
	end   uint64 // of the requester's own log; above 0 it shows that records exist
	limit uint64 // most records wanted
	log   uint64 // the log that since refers to; 0: none known
	since uint64 // position of the first record wanted
	sum   uint32 // checksum of the requester's records; 0: none

	fromOutside bool // by a program, which asks once for all that it can get
}

// AppendJSON implements mesh.Payload.
func (q *syncRequest) AppendJSON(b []byte) []byte {
	w := payload.Writer{Text: b, Keep: true}
	q.render(&w)
	return w.Text
}

func (q *syncRequest) render(w *payload.Writer) {
	w.Number(`{"end":`, q.end)
	w.Number(`,"limit":`, q.limit)
	w.Number(`,"log":`, q.log)
	w.Number(`,"position":`, q.since)
	w.Text = append(w.Text, `,"since":null`...)
	if q.sum != 0 {
		w.Number(`,"sum":`, uint64(q.sum))
	}
	w.Text = append(w.Text, '}')
}

// syncChunk is part of a log:
// {"chunk":[…],"chunk_size":1,"end":65,"log":1,"position":64,"since":64}.
type syncChunk struct {
	payload.Seal
	first   uint64    // position of the first record; after since if earlier ones were dropped
	end     uint64    // of the log
	log     uint64    // its id; 0: of a program, which has none
	records []*Record // chunk_size of them
	since   uint64    // as requested; 0 if that referred to another log
}

// AppendJSON implements mesh.Payload.
func (p *syncChunk) AppendJSON(b []byte) []byte {
	w := payload.Writer{Text: b, Keep: true}
	p.render(&w)
	return w.Text
}

func (p *syncChunk) render(w *payload.Writer) {
	w.Text = append(w.Text, `{"chunk":[`...)
	for i, r := range p.records {
		if i > 0 {
			w.Text = append(w.Text, ',')
		}
		r.render(w)
	}
	w.Number(`],"chunk_size":`, uint64(len(p.records)))
	w.Number(`,"end":`, p.end)
	w.Number(`,"log":`, p.log)
	w.Number(`,"position":`, p.first)
	w.Number(`,"since":`, p.since)
	w.Text = append(w.Text, '}')
}

func init() { usercode.MarkBuiltIn(new(syncRequest), new(syncChunk), new(Record)) }
