package analysis

import (
	"reflect"
	"slices"

	"meshsim/trace"
)

// Recording is a sink that keeps every event of the record.
type Recording struct{ Events []trace.Event }

// Emit implements trace.Sink.
func (r *Recording) Emit(e *trace.Event) {
	if e.Seq == 0 {
		return
	}
	if n := len(r.Events); n == cap(r.Events) { // append would grow by a quarter, and copy the most of the time
		r.Events = slices.Grow(r.Events, max(n, 256))
	}
	r.Events = append(r.Events, e.Clone())
}

// Same reports whether two events are equal except for Seq, Cause and Because, which
// depend on everything else in the run.
func Same(a, b *trace.Event) bool {
	if a.Kind != b.Kind || a.T != b.T || a.Node != b.Node || a.Peer != b.Peer || !slices.Equal(a.Path, b.Path) {
		return false
	}
	if (a.Path == nil) == (b.Path == nil) {
		return reflect.DeepEqual(&a.Payload, &b.Payload) // without copies, which would be allocated
	}
	p, q := a.Payload, b.Payload
	p.Path, q.Path = nil, nil
	return reflect.DeepEqual(&p, &q)
}
