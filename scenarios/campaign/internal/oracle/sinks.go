package oracle

import (
	"slices"

	"meshsim/trace"
)

// only is a sink that passes on some kinds of events. Runs are quicker if no sink reads hops.
type only struct {
	trace.Sink
	kinds []trace.Kind
}

// Reads implements trace.Selective.
func (o only) Reads(k trace.Kind) bool { return slices.Contains(o.kinds, k) }
