package analysis

import (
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
	r.Events = append(r.Events, *e) // not e.Clone(), which copies the large struct twice more
	own := &r.Events[len(r.Events)-1]
	own.Because, own.Path, own.Voices = slices.Clone(e.Because), slices.Clone(e.Path), slices.Clone(e.Voices)
}

// Same reports whether two events are equal except for Seq, Cause and Because, which
// depend on everything else in the run.
func Same(a, b *trace.Event) bool {
	return a.Kind == b.Kind && a.T == b.T && a.Node == b.Node && a.Peer == b.Peer && a.Payload.Equal(&b.Payload)
}
