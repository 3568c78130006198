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
	names []string
	links map[pair]bool // whether the link was down at the start
	end   time.Duration
}

// NewOutline returns the sink for a trace with these node ids.
func NewOutline(names []string) *Outline { return &Outline{names: names, links: map[pair]bool{}} }

// Emit implements trace.Sink.
func (o *Outline) Emit(e *trace.Event) {
	o.end = max(o.end, time.Duration(e.T))
	onLink := e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.LinkUp || e.Kind == trace.LinkDown || e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire
	if !onLink || e.Peer < 0 {
		return
	}
	if _, seen := o.links[either(e.Node, e.Peer)]; !seen {
		o.links[either(e.Node, e.Peer)] = e.Kind == trace.LinkUp || e.Kind == trace.EnvelopeDropped && e.Reason == trace.LinkIsDown
	}
}

// Mesh is the mesh as far as it was seen.
func (o *Outline) Mesh() Mesh {
	m := Mesh{Names: o.names, Duration: max(o.end, 1), To: time.Duration(clock.Never)}
	for _, p := range slices.SortedFunc(maps.Keys(o.links), comparePairs) {
		m.Links = append(m.Links, [2]int{int(p.a), int(p.b)})
		if o.links[p] {
			m.Down = append(m.Down, [2]int{int(p.a), int(p.b)})
		}
	}
	return m
}
