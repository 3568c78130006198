package world

import (
	"meshsim/internal/core/inputlog"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// inputLog reports the steps of nodes to a sink.
type inputLog struct {
	sink  inputlog.Sink   // nil if no sink wants the log
	step  inputlog.Step   // the current or latest one
	setIn inputlog.StepID // of the timer in World.in
}

func newInputLog(sinks []trace.Sink) inputLog {
	for _, s := range sinks {
		if sink, ok := s.(inputlog.Sink); ok {
			return inputLog{sink: sink}
		}
	}
	return inputLog{}
}

// beginLoggedStep describes the input in w.in, before the node can change it.
func (w *World) beginLoggedStep(id sim.NodeID, cause uint64) {
	s := &w.inputs.step
	*s = inputlog.Step{ID: s.ID + 1, T: w.engine.Now(), Cause: cause, First: w.hub.Events() + 1, From: w.in.From, Kind: w.in.Kind}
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
