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
func (r *Run) Probe(until *trace.Event, look func(*trace.Event, *world.World) bool) {
	p := &probe{run: r, until: until, look: look}
	w, err := run.World((*schema.Scenario)(r.Scenario), build.Options{Sinks: []trace.Sink{p}, NoDigest: true})
	if err != nil {
		return
	}
	defer func() { _ = recover() }() // the faulty code may also panic, and the finding stands without the probe
	p.world = w
	w.Run(until.T)
}

type probe struct {
	run   *Run
	world *world.World
	until *trace.Event
	look  func(*trace.Event, *world.World) bool
	done  bool
}

// Emit implements trace.Sink.
func (p *probe) Emit(e *trace.Event) {
	if p.done || p.world == nil || e.Seq == 0 {
		return
	}
	if p.done = int(e.Seq) > len(p.run.Events) || p.run.Events[e.Seq-1].Kind != e.Kind || p.run.Events[e.Seq-1].T != e.T; !p.done && (e.Node == p.until.Node || p.until.Node == sim.NoNode) {
		p.done = !p.look(&p.run.Events[e.Seq-1], p.world)
	}
	if p.done {
		p.world.Halt()
	}
}
