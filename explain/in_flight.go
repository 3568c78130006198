package explain

import (
	"meshsim/clock"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// InFlight is a sink that follows copies from event to event, as the invariant
// conservation does. What remains should be in flight.
type InFlight struct {
	until   uint64 // last event that counts; 0: all
	packets delivery.Packets
}

// Emit implements trace.Sink.
func (o *InFlight) Emit(e *trace.Event) {
	if e.Seq != 0 && (o.until == 0 || e.Seq <= o.until) {
		o.packets.Apply(e)
	}
}

// Oldest returns the event that created the oldest copy without an end; seq is 0 if
// there is none.
func (o *InFlight) Oldest() (seq uint64, t clock.Time) {
	if open := o.packets.Open(); len(open) > 0 {
		return open[0].Seq, open[0].T
	}
	return 0, 0
}
