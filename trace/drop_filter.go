package trace

import "meshsim/sim"

// DropFilter picks the events that count in the metric drops: dropped packets and suppressed
// transmissions. The zero value is ready for use.
//
// A packet whose transmissions are all suppressed is then dropped as no_route or unheard. That drop
// is part of the digest, so it can't give the real reason. Only the suppressions count.
type DropFilter struct{ suppressed dropKey }

// dropKey identifies what one node does with an envelope in one step.
type dropKey struct {
	id    EnvelopeID
	node  sim.NodeID
	cause uint64
}

// Counts reports whether an event counts. It must get the events and annotations in their order.
func (f *DropFilter) Counts(e *Event) bool {
	switch {
	case e.Kind == EnvelopeSuppressed:
		f.suppressed = dropKey{e.ID, e.Node, e.Cause}
		return true
	case e.Kind != EnvelopeDropped:
		return false
	}
	return e.Reason != NoRoute && e.Reason != Unheard || f.suppressed != dropKey{e.ID, e.Node, e.Cause}
}
