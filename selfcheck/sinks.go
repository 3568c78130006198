package selfcheck

import (
	"slices"

	"meshsim/internal/usercode"
	"meshsim/trace"
)

// only is a sink that receives only some kinds of events. Runs are faster if no sink reads per-hop events.
type only struct {
	trace.Sink
	kinds []trace.Kind
}

// Reads implements trace.Selective.
func (o only) Reads(k trace.Kind) bool { return slices.Contains(o.kinds, k) }

func init() {
	usercode.MarkBuiltIn(only{}, new(floodRecorder), new(deliveries), new(probeRecorder), new(packetAges))
}
