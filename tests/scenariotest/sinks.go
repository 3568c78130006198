package scenariotest

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// SinkFunc adapts a function to trace.Sink.
type SinkFunc func(*trace.Event)

// Emit calls f.
func (f SinkFunc) Emit(e *trace.Event) { f(e) }

// Recorder is a sink that keeps the events of the given kinds, or all events if Kinds is empty.
type Recorder struct {
	Kinds  []trace.Kind
	Events []trace.Event
}

// Emit keeps a copy of the event if its kind is selected.
func (r *Recorder) Emit(e *trace.Event) {
	if len(r.Kinds) == 0 || slices.Contains(r.Kinds, e.Kind) {
		r.Events = append(r.Events, e.Clone())
	}
}

// Record calls Run with a Recorder for the given kinds.
func Record(t TestingT, s *schema.Scenario, kinds ...trace.Kind) ([]trace.Event, *scenarios.Result) {
	r := &Recorder{Kinds: kinds}
	result := Run(t, s, scenarios.Options{Sinks: []trace.Sink{r}})
	return r.Events, result
}
