// Package inputlog tells the reference models in which order each node handled its inputs. A timer, a command or
// the end of a pause may leave no event, so the trace alone doesn't show that.
//
// The log is in neither the trace nor the digest. Models may take only the order from it: they must still compute
// when each timer is due, and report one that is missing.
package inputlog

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// Sink is implemented by a trace.Sink that wants the log. A run has at most one.
type Sink interface {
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
