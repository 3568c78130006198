package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// The input log tells the reference models in which order each node handled its inputs. A timer, a command or
// the end of a pause may leave no event, so the trace alone doesn't show that.
//
// The log is in neither the trace nor the digest. Models may take only the order from it: they must still compute
// when each timer is due, and report one that is missing.

// StepSink is implemented by a trace.Sink that wants the log. A run has at most one.
type StepSink interface {
	// Handled is called after each step of a node. It is not called for an input that a fault discards, nor
	// for a packet that a built-in router only relays.
	Handled(sim.NodeID, Step)
}

// StepID numbers the logged steps of a run, from 1.
type StepID int32

// Step is the handling of one input.
type Step struct {
	ID    StepID
	SetIn StepID // for a timer, the step that set it

	T clock.Time // for an input that a pause has delayed, the end of the pause

	Cause      uint64 // the number of the event that caused the input, or 0
	First, End uint64 // the step's events have the numbers First to End - 1

	Owner mesh.Protocol // for a timer of a protocol
	From  sim.NodeID    // as in mesh.Input
	Kind  mesh.InputKind
}

// inputLog reports the steps of nodes to a sink.
type inputLog struct {
	sink  StepSink // nil if no sink wants the log
	step  Step     // the current or latest one
	setIn StepID   // of the timer in World.in
}

func newInputLog(sinks []trace.Sink) inputLog {
	for _, s := range sinks {
		if sink, ok := s.(StepSink); ok {
			return inputLog{sink: sink}
		}
	}
	return inputLog{}
}

// beginLoggedStep describes the input in w.in, before the node can change it.
func (w *World) beginLoggedStep(id sim.NodeID, cause uint64) {
	s := &w.inputs.step
	*s = Step{ID: s.ID + 1, T: w.engine.Now(), Cause: cause, First: w.hub.Events() + 1, From: w.in.From, Kind: w.in.Kind}
	if s.Kind == mesh.Timer || s.Kind == mesh.OwnTimer {
		s.SetIn = w.inputs.setIn
	}
	if s.Kind == mesh.Timer {
		if router, ok := ask[timerOwners](w, id); ok {
			s.Owner = router.TimerOwner(w.in.Tag)
		}
	}
}

func (w *World) endLoggedStep(id sim.NodeID) {
	w.inputs.step.End = w.hub.Events() + 1
	w.inputs.sink.Handled(id, w.inputs.step)
}
