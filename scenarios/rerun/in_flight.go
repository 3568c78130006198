package rerun

import (
	"fmt"

	"meshsim/clock"
	"meshsim/internal/delivery"
	"meshsim/sim"
	"meshsim/trace"
)

// InFlight is a sink that follows copies from event to event, as the invariant
// conservation does. What remains should be in flight.
type InFlight struct {
	until  uint64 // last event that counts; 0: all
	stores delivery.Holdings
	open   map[string][]copyOrigin
}

// copyOrigin is the event that created a copy.
type copyOrigin struct {
	seq uint64
	t   clock.Time
}

// Emit implements trace.Sink.
func (o *InFlight) Emit(e *trace.Event) {
	if e.Seq == 0 || o.until > 0 && e.Seq > o.until {
		return
	}
	onRadio := (e.Kind == trace.RadioFrame || e.Kind == trace.RadioMissed) && e.Copies > 0 && len(e.Path) > 0
	if o.stores.Apply(e); !e.Kind.OfEnvelope() && !onRadio {
		return
	}
	last := len(e.Path) - 1
	arrived, handed := o.copyName(e, e.Path, e.Copy), o.copyName(e, e.Path, trace.HandOver)
	switch e.Kind {
	case trace.EnvelopeSent:
		if e.Copies == 0 {
			o.begin(arrived, e, 1)
		}
		o.begin(handed, e, int(e.Copies))
	case trace.EnvelopeForwarded:
		if !o.stores.Has(e) {
			o.end(arrived)
		}
		if e.Copies == 0 { // it enters the node's store
			o.begin(arrived, e, 1)
		}
		o.begin(handed, e, int(e.Copies))
	case trace.EnvelopeTransmitted:
		if e.Copy == 0 {
			o.end(o.copyName(e, e.Path[:last], trace.HandOver))
		}
		o.begin(arrived, e, 1)
	case trace.RadioFrame:
		o.end(handed)
		o.begin(handed, e, int(e.Copies))
	case trace.RadioMissed:
		o.end(arrived)
		o.begin(o.copyName(e, e.Path[:last], trace.HandOver), e, 1)
	case trace.EnvelopeDelivered:
		o.end(arrived)
	case trace.EnvelopeDropped:
		if len(o.open[arrived]) > 0 {
			o.end(arrived)
		} else {
			o.end(handed) // the link did not take it
		}
	}
}

func (o *InFlight) copyName(e *trace.Event, path []sim.NodeID, copy int32) string {
	return fmt.Sprint(e.ID, path, copy)
}

func (o *InFlight) begin(name string, e *trace.Event, n int) {
	if o.open == nil {
		o.open = map[string][]copyOrigin{}
	}
	for range n {
		o.open[name] = append(o.open[name], copyOrigin{e.Seq, e.T})
	}
}

func (o *InFlight) end(name string) {
	if rest := o.open[name]; len(rest) > 0 {
		o.open[name] = rest[1:]
	}
}

// Oldest returns the event that created the oldest copy without an end; seq is 0 if
// there is none.
func (o *InFlight) Oldest() (seq uint64, t clock.Time) {
	for _, copies := range o.open {
		for _, c := range copies {
			if seq == 0 || c.seq < seq {
				seq, t = c.seq, c.t
			}
		}
	}
	return seq, t
}
