package run

import (
	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace/observe"
)

// Watch runs the scenario up to and including time t, and returns its world. It calls attach
// before the first event, so that the sinks in o can read the metrics as they change. Unlike
// World, it supports programs.
func Watch(s *schema.Scenario, t clock.Time, o assemble.Options, attach func(*observe.Metrics)) (*world.World, error) {
	r, err := prepare(s, o)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	if err := r.StartPrograms(); err != nil {
		return nil, err
	}
	attach(r.world.Metrics())
	if r.advance(t); r.stopped {
		return nil, ErrInterrupted
	}
	return r.world, nil
}
