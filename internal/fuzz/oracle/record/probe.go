package record

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Probe repeats the run until the instant of an event has ended. It calls look at each event of that
// event's node, or of any node for sim.NoNode, until look returns false. A node's state then includes
// the whole step that the event is part of.
//
// A wrong value that leaves no event, such as a congestion window, shows only in a later step. Models
// use Probe to trace such a finding back to the step that set the value. A verdict never depends on it.
// The faulty code may panic when it runs again, so call Probe only within Diagnose.
func (r *Run) Probe(until *trace.Event, look func(*trace.Event, *world.World) bool) {
	(&probe{run: r, until: until, look: look}).repeat(build.Options{})
}

// Comparable is a piece of a model's state that a node also reports for inspection.
type Comparable interface {
	// Difference describes a value that the real node has wrong, or returns "".
	Difference(r *Run, actual *world.State) string
}

// WrongState compares the subject of a finding with the real node, after the step of the finding's event.
func (r *Run) WrongState(f *Finding) (difference string) {
	if f.Model == nil || f.Missed != nil {
		return ""
	}
	r.Probe(f.Event, func(e *trace.Event, w *world.World) bool {
		if e.Seq == f.Event.Seq {
			difference = f.Model.Difference(r, new(w.State(e.Node)))
		}
		return e.Seq < f.Event.Seq
	})
	return difference
}

type probe struct {
	run   *Run
	world *world.World
	until *trace.Event
	look  func(*trace.Event, *world.World) bool
	done  bool
}

// repeat runs the scenario, and reports whether it got to the end.
func (p *probe) repeat(o build.Options) bool {
	o.Sinks, o.NoDigest = []trace.Sink{p}, true
	w, err := run.World((*schema.Scenario)(p.run.Original), o)
	if err != nil {
		return false
	}
	p.world = w
	return w.Run(p.until.T) == world.Reached
}

// Emit implements trace.Sink. It ends the probe at an event that the recorded run doesn't have.
func (p *probe) Emit(e *trace.Event) {
	if p.done || p.world == nil || e.Seq == 0 {
		return
	}
	switch events := p.run.Events; {
	case int(e.Seq) > len(events) || events[e.Seq-1].Kind != e.Kind || events[e.Seq-1].T != e.T:
		p.done = true
	case e.Node == p.until.Node || p.until.Node == sim.NoNode:
		p.done = !p.look(&events[e.Seq-1], p.world)
	}
	if p.done {
		p.world.Halt()
	}
}
