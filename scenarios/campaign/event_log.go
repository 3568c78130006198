package campaign

import (
	"slices"
	"sync"

	"meshsim/sim"
	"meshsim/trace"
)

// eventLog is a sink that keeps the events of a run, in memory that earlier runs have left.
// Fresh memory for them would cost more than the run.
type eventLog struct {
	Events []trace.Event
	paths  []sim.NodeID
}

var eventLogs = sync.Pool{New: func() any { return new(eventLog) }}

func newEventLog() *eventLog { return eventLogs.Get().(*eventLog) }

// release gives the memory to a later run. The events must not be used any more.
func (l *eventLog) release() {
	l.Events, l.paths = l.Events[:0], l.paths[:0]
	eventLogs.Put(l)
}

// Emit implements trace.Sink.
func (l *eventLog) Emit(e *trace.Event) {
	n := len(l.Events)
	if n == cap(l.Events) { // append would grow by a quarter, and copy most of the time
		l.Events = slices.Grow(l.Events, max(n, 1024))
	}
	l.Events = l.Events[:n+1]
	own := &l.Events[n]
	*own = *e
	l.paths = append(l.paths, e.Path...)
	own.Because, own.Voices, own.Path = slices.Clone(e.Because), slices.Clone(e.Voices), slices.Clip(l.paths[len(l.paths)-len(e.Path):])
}

// only is a sink that passes on some kinds of events. Runs are quicker if no sink reads hops.
type only struct {
	trace.Sink
	kinds []trace.Kind
}

// Reads implements trace.Selective.
func (o only) Reads(k trace.Kind) bool { return slices.Contains(o.kinds, k) }
