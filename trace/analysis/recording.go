package analysis

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// Recording is a sink that keeps every event of the record.
type Recording struct {
	Events []trace.Event

	paths []sim.NodeID // room for those of further events
}

// pathsAtOnce is for how many nodes of paths a recording allocates at a time.
const pathsAtOnce = 2048

// Emit implements trace.Sink.
func (r *Recording) Emit(e *trace.Event) {
	if e.Seq == 0 {
		return
	}
	n := len(r.Events)
	if n == cap(r.Events) { // append would grow by a quarter, and copy the most of the time
		r.Events = slices.Grow(r.Events, max(n, 256))
	}
	r.Events = r.Events[:n+1]
	own := &r.Events[n]
	*own = *e // not e.Clone(), which copies the large struct twice more
	own.Path = r.clonePath(e.Path)
	if e.Because != nil || e.Voices != nil {
		own.Because, own.Voices = slices.Clone(e.Because), slices.Clone(e.Voices)
	}
}

// clonePath is slices.Clone without an allocation for each path.
func (r *Recording) clonePath(path []sim.NodeID) []sim.NodeID {
	n := len(path)
	if n == 0 {
		return slices.Clone(path)
	}
	if n > len(r.paths) {
		r.paths = make([]sim.NodeID, max(n, pathsAtOnce))
	}
	own := r.paths[:n:n]
	r.paths = r.paths[n:]
	copy(own, path)
	return own
}

// Same reports whether two events are equal except for Seq, Cause and Because, which
// depend on everything else in the run.
func Same(a, b *trace.Event) bool {
	return a.Kind == b.Kind && a.T == b.T && a.Node == b.Node && a.Peer == b.Peer && a.Payload.Equal(&b.Payload)
}
