package campaign

import (
	"slices"
	"sync"

	"meshsim/trace"
	"meshsim/trace/analysis"
)

// recordings are used again, since fresh memory for the events of a run costs more than the run.
var recordings = sync.Pool{New: func() any { return new(analysis.Recording) }}

func newRecording() *analysis.Recording { return recordings.Get().(*analysis.Recording) }

// release gives a recording to a later run. Its events must not be used any more.
func release(r *analysis.Recording) {
	r.Events = r.Events[:0]
	recordings.Put(r)
}

// only is a sink that passes on some kinds of events. Runs are quicker if no sink reads hops.
type only struct {
	trace.Sink
	kinds []trace.Kind
}

// Reads implements trace.Selective.
func (o only) Reads(k trace.Kind) bool { return slices.Contains(o.kinds, k) }
