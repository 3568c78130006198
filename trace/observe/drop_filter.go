package observe

import (
	"meshsim/sim"
	"meshsim/trace"
)

// DropFilter picks the events that count in the metric drops: dropped packets and suppressed
// transmissions. The zero value is ready for use.
//
// A packet whose transmissions are all suppressed is then dropped as no_route or unheard. That drop
// is part of the digest, so it can't give the real reason. Only the suppressions count.
type DropFilter struct{ suppressed dropKey }

// dropKey identifies what one node does with an envelope in one step.
type dropKey struct {
	id    trace.EnvelopeID
	node  sim.NodeID
	cause uint64
}

// Counts reports whether an event counts. It must get the events and annotations in their order.
func (f *DropFilter) Counts(e *trace.Event) bool {
	switch {
	case e.Kind == trace.EnvelopeSuppressed:
		f.suppressed = dropKey{e.ID, e.Node, e.Cause}
		return true
	case e.Kind != trace.EnvelopeDropped:
		return false
	}
	return e.Reason != trace.NoRoute && e.Reason != trace.Unheard || f.suppressed != dropKey{e.ID, e.Node, e.Cause}
}
