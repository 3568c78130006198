package explain

import (
	"meshsim/clock"
	"meshsim/trace"
)

// excerpt is a sink that keeps a run's changes of state, which are few among its events. It joins whichever pass
// comes first, so that questions about routes and nodes need no pass of their own. A nil excerpt keeps nothing.
type excerpt struct {
	changes []*trace.Event
	causes  causeLog
	until   clock.Time // it has all changes up to here
	isFull  bool
}

func newExcerpt() *excerpt { return &excerpt{causes: causeLog{0}, until: -1} }

// join returns the sinks of a pass.
func (x *excerpt) join(sink trace.Sink) []trace.Sink {
	if x == nil {
		return []trace.Sink{sink}
	}
	return []trace.Sink{sink, x}
}

// reach notes that a pass has covered the run up to a time.
func (x *excerpt) reach(t clock.Time) {
	if x != nil && !x.isFull {
		x.until = max(x.until, t)
	}
}

// Emit implements trace.Sink.
func (x *excerpt) Emit(e *trace.Event) {
	if isNew := e.Seq == uint64(len(x.causes)); !isNew || x.isFull {
		return
	}
	x.causes.add(e)
	switch {
	case !changesState(e):
	case len(x.changes) == maxRecorded:
		x.until, x.isFull = e.T-1, true
	default:
		x.changes = append(x.changes, e.HeapCopy())
	}
}

// changesState reports whether an event is about a fault, a node, a link, a route, a block or the end of a session.
func changesState(e *trace.Event) bool {
	switch e.Kind {
	case trace.Action, trace.RouteChanged, trace.SessionClose:
		return true
	case trace.ProgramEvent:
		return !trace.IsLogLine(e)
	case trace.TrustUpdated:
		return e.From == blocked || e.To == blocked
	}
	return isOfFault(e) || switchesNodeOrLink(e)
}

// playChanges passes at least the changes of state up to a time to a sink, and returns the causes of all events until
// then. It repeats the run unless the excerpt has them.
func (p *RecordedRun) playChanges(until clock.Time, sink eventSink) (causeLog, error) {
	if x := p.excerpt; x != nil && until <= x.until {
		for _, e := range x.changes {
			if e.T <= until {
				sink(e)
			}
		}
		return x.causes, nil
	}
	causes := causeLog{0}
	_, err := p.playUntil(after(until), eventSink(func(e *trace.Event) {
		if e.T <= until {
			sink(e)
			causes.add(e)
		}
	}))
	return causes, err
}
