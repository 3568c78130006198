package report

import (
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// Outline is a sink that finds out what a trace alone tells of its mesh, when nothing is
// known of the scenario.
type Outline struct {
	names  []string
	links  map[pair]*seenLink
	radios bool // a radio has sent
	end    time.Duration
}

// seenLink is what events show of a link. Forward is from the node with the lower number.
type seenLink struct{ startsDown, wire, forward, backward bool }

// NewOutline returns the sink for a trace with these node ids.
func NewOutline(names []string) *Outline { return &Outline{names: names, links: map[pair]*seenLink{}} }

// Emit implements trace.Sink.
func (o *Outline) Emit(e *trace.Event) {
	o.end = max(o.end, time.Duration(e.T))
	o.radios = o.radios || e.Kind == trace.RadioFrame || e.ByRadio()
	changes := e.Kind == trace.LinkUp || e.Kind == trace.LinkDown
	lost := e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire && e.Reason != trace.Unheard
	if e.Peer < 0 || e.Kind != trace.EnvelopeTransmitted && !changes && !lost {
		return
	}
	ends := either(e.Node, e.Peer)
	if o.links[ends] == nil {
		o.links[ends] = &seenLink{startsDown: e.Kind == trace.LinkUp || lost && e.Reason == trace.LinkIsDown}
	}
	l := o.links[ends]
	l.wire = l.wire || e.Kind == trace.EnvelopeTransmitted && !e.ByRadio()
	if (e.Node == ends.a) != e.ByReceiver() {
		l.forward = true
	} else {
		l.backward = true
	}
}

// Mesh is the mesh as far as it was seen.
func (o *Outline) Mesh() Mesh {
	m := Mesh{Names: o.names, Duration: max(o.end, 1), To: time.Duration(clock.Never)}
	radio := &Radio{Observed: true}
	for _, p := range slices.SortedFunc(maps.Keys(o.links), comparePairs) {
		l, a, b := o.links[p], int(p.a), int(p.b)
		m.Links = append(m.Links, [2]int{a, b})
		if l.startsDown {
			m.Down = append(m.Down, [2]int{a, b})
		}
		if l.forward && !l.wire {
			radio.Links = append(radio.Links, RadioLink{From: a, To: b, Down: l.startsDown})
		}
		if l.backward && !l.wire {
			radio.Links = append(radio.Links, RadioLink{From: b, To: a, Down: l.startsDown})
		}
	}
	if o.radios {
		m.Radio = radio
	}
	return m
}
