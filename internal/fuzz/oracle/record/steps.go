package record

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Step is what a node does with one input, including what the trace doesn't show.
type Step struct {
	T      clock.Time
	Events []*trace.Event
	Fired  *Timer // the input, if it is a timer
	Set    []*Timer

	Before, After *world.State // only if the input is a start
}

// Timer is a timer that a node has set.
type Timer struct {
	Protocol       mesh.Protocol // the protocol that gets it; nil for the adversary or the node itself
	Owner          string        // for reports: the protocol's type, "the adversary" or "the node"
	Tag            uint64
	Delay          time.Duration // by the node's clock
	SetIn, FiredIn *Step

	local clock.Time // when it is due by the node's clock
}

// Due returns when the timer fires. If it is still pending, the result ignores the node's drift.
func (t *Timer) Due() clock.Time {
	if t.FiredIn != nil {
		return t.FiredIn.T
	}
	return t.SetIn.T.Add(t.Delay)
}

// Steps repeats the run until an instant has ended, and returns the steps of a built-in node. It returns
// nil if the run doesn't repeat. As with Probe, a verdict never depends on it.
func (r *Run) Steps(node sim.NodeID, until clock.Time) []*Step {
	s := &spy{id: node}
	s.probe = probe{run: r, until: &trace.Event{Node: node, T: until}, look: s.look}
	if !s.repeat(build.Options{NewNode: s.wrap, OnNote: func(string) {}}) {
		return nil
	}
	return s.steps
}

// spy wraps a node and records its steps.
type spy struct {
	probe
	id      sim.NodeID
	node    mesh.Node
	steps   []*Step
	turn    uint64              // the world's step in which the node took its latest one
	pending map[uint64][]*Timer // by tag, the earliest first
}

func (s *spy) wrap(env world.NodeEnv) (_ mesh.Node, err error) {
	if env.Self != s.id {
		return nil, nil
	}
	s.node, err = env.BuiltIn()
	return s, err
}

// Unwrap implements mesh.Wrapper.
func (s *spy) Unwrap() mesh.Node { return s.node }

// Step implements mesh.Node.
func (s *spy) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	step := &Step{T: s.world.Now()}
	s.steps, s.turn = append(s.steps, step), s.world.Steps()
	if _, cause := s.world.LatestStep(); cause > 0 && (in.Kind == mesh.Start || in.Kind == mesh.Do) { // recorded before the step
		step.Events = append(step.Events, &s.run.Events[cause-1])
	}
	switch in.Kind {
	case mesh.Start:
		s.pending, step.Before = map[uint64][]*Timer{}, new(s.world.State(s.id))
		defer func() { step.After = new(s.world.State(s.id)) }()
	case mesh.Timer, mesh.OwnTimer:
		step.Fired, s.pending[in.Tag] = s.pending[in.Tag][0], s.pending[in.Tag][1:]
		step.Fired.FiredIn = step
	}
	s.node.Step(now, in, out)
	for i := range out.Acts {
		if a := &out.Acts[i]; a.Kind == mesh.ActWake || a.Kind == mesh.ActWakeOwn {
			t := &Timer{Tag: a.Tag, Delay: a.After, SetIn: step, local: now.Add(a.After)}
			t.Protocol, t.Owner = s.owner(a)
			step.Set, s.pending[t.Tag] = append(step.Set, t), append(s.pending[t.Tag], t)
			slices.SortStableFunc(s.pending[t.Tag], func(t, u *Timer) int { return cmp.Compare(t.local, u.local) })
		}
	}
}

// owner returns the protocol that gets a timer, if any, and the name of the recipient.
func (s *spy) owner(wake *mesh.Act) (mesh.Protocol, string) {
	router, ok := mesh.As[interface{ TimerOwner(uint64) mesh.Protocol }](s.node)
	switch {
	case !ok || wake.Kind == mesh.ActWakeOwn:
		return nil, "the node"
	case router.TimerOwner(wake.Tag) == nil:
		return nil, "the adversary"
	}
	protocol := router.TimerOwner(wake.Tag)
	return protocol, strings.TrimPrefix(fmt.Sprintf("%T", protocol), "*")
}

func (s *spy) look(e *trace.Event, w *world.World) bool {
	if len(s.steps) > 0 && w.Steps() == s.turn && e.Kind != trace.NodeUp && e.Kind != trace.Action {
		step := s.steps[len(s.steps)-1]
		step.Events = append(step.Events, e)
	}
	return true
}
