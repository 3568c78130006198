package trace

import (
	"meshsim/clock"
	"meshsim/internal/usercode"
)

// Sink gets events in order.
type Sink interface {
	Emit(*Event)
}

// Selective is a sink that reads only some kinds. A Recorder does not call it for the
// others, which saves most of the calls in a run.
type Selective interface {
	Sink
	Reads(Kind) bool
}

// Checkpoint is the state of the digest at one point of a run.
type Checkpoint struct {
	T      clock.Time `json:"t"`
	Events uint64     `json:"events"`
	Digest string     `json:"digest"`
}

func init() {
	usercode.MarkBuiltIn(new(Writer), new(LoopFree), new(ownCheck), new(endCheck), new(eventCheck))
}
