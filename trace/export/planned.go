package export

import (
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/trace"
)

// plan is the transmission of a packet, with the changes that faults have made to it.
type plan[T any] struct {
	of            T // what the export keeps of the packet
	size          int64
	start, arrive clock.Time
	end           clock.Time // arrive, or when an outage dropped it
	withdrawn     bool       // an outage dropped it before its turn, so it was never transmitted
}

// plans holds transmissions back for as long as a fault may change them.
type plans[T any] struct {
	settled func(*plan[T]) // gets each transmission once it is final
	open    map[uint64]*plan[T]
	sweepAt int // the size of open at which to look for arrivals without an event
}

func newPlans[T any](settled func(*plan[T])) *plans[T] {
	return &plans[T]{settled: settled, open: map[uint64]*plan[T]{}}
}

// add takes an envelope_transmitted event.
func (p *plans[T]) add(e *trace.Event, of T) {
	if len(p.open) > p.sweepAt {
		p.settle(e.T)
		p.sweepAt = 2*len(p.open) + 64
	}
	one := &plan[T]{of: of, size: e.Size, start: e.Start, arrive: e.Arrive, end: e.Arrive}
	if e.ByRadio() || p.open[e.Seq] != nil { // a committed frame stays as it is, and a damaged trace may repeat a number
		p.settled(one)
	} else {
		p.open[e.Seq] = one
	}
}

// observe must see every event, selected or not. Any effect of a transmission but new times is its last.
func (p *plans[T]) observe(e *trace.Event) {
	one := p.open[e.Cause]
	switch {
	case one == nil:
		return
	case e.Kind == trace.TransmissionRescheduled:
		one.start, one.arrive, one.end = e.Start, e.Arrive, e.Arrive
		return
	case isOutageDrop(e):
		one.end, one.withdrawn = min(one.end, e.T), one.start > e.T
	}
	delete(p.open, e.Cause)
	p.settled(one)
}

// settle passes on the transmissions that have arrived by a time; with clock.Never, all.
func (p *plans[T]) settle(now clock.Time) {
	for _, seq := range slices.Sorted(maps.Keys(p.open)) {
		if one := p.open[seq]; one.arrive <= now {
			delete(p.open, seq)
			p.settled(one)
		}
	}
}

func isOutageDrop(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire &&
		(e.Reason == trace.LinkIsDown || e.Reason == trace.Partition || e.Reason == trace.NodeIsDown)
}
