package analysis

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Change is a difference between the inputs of two runs. From time At it affects the
// given nodes; nil means all of them.
type Change struct {
	At    clock.Time
	Nodes []sim.NodeID
}

// Cone is the light cone of a change: by node, the earliest time at which the change
// could have reached it, or clock.Never.
type Cone []clock.Time

// LightCone follows the changes along the transmissions of both runs: a node that was
// reached reaches the receivers of what it sends, when the copy arrives there.
// For runs with radios, use RadioCone.
func LightCone(nodes int, changes []Change, a, b []trace.Event) Cone {
	return RadioCone(make([][]sim.NodeID, nodes), changes, a, b)
}

// RadioCone is LightCone for runs with radios. hearers lists, for every node, the nodes that can
// hear its radio. A frame reaches all of them when it starts, whether or not it is meant for them.
// When it ends, its addressees reach the sender, whose events record the outcome.
func RadioCone(hearers [][]sim.NodeID, changes []Change, a, b []trace.Event) Cone {
	nodes := len(hearers)
	cone := Cone(slices.Repeat([]clock.Time{clock.Never}, nodes))
	for _, c := range changes {
		reached := c.Nodes
		if reached == nil {
			for id := range sim.NodeID(nodes) {
				reached = append(reached, id)
			}
		}
		for _, id := range reached {
			cone[id] = min(cone[id], c.At)
		}
	}
	sent := merge(transmissions(a, hearers), transmissions(b, hearers))
	for spreads := true; spreads; { // repeat for links of latency 0, which pass a change on at the same instant
		spreads = false
		for _, s := range sent {
			if s.at >= cone[s.from] && s.arrive < cone[s.to] {
				cone[s.to], spreads = s.arrive, true
			}
		}
	}
	return cone
}

// transmission is one copy on a link.
type transmission struct {
	at, arrive clock.Time
	from, to   sim.NodeID
}

// transmissions lists the transmissions of a run, which on wires are in the order of time.
func transmissions(events []trace.Event, hearers [][]sim.NodeID) []transmission {
	all := make([]transmission, 0, len(events)/2)
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == trace.RadioFrame:
			for _, to := range hearers[e.Node] {
				all = append(all, transmission{e.T, e.Start, e.Node, to})
			}
			if e.Peer >= 0 {
				all = append(all, transmission{e.Arrive, e.Arrive, e.Peer, e.Node})
			}
		case e.ByRadio():
			all = append(all, transmission{e.T, e.Start, e.Node, e.Peer}, transmission{e.Arrive, e.Arrive, e.Peer, e.Node})
		case e.Kind == trace.EnvelopeTransmitted, e.Kind == trace.TransmissionRescheduled:
			all = append(all, transmission{e.T, e.Arrive, e.Node, e.Peer})
		case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire && e.Reason == trace.NodeIsDown && e.Peer >= 0: // the receiver may miss it from now on
			all = append(all, transmission{e.T, e.T, e.Node, e.Peer})
		}
	}
	return all
}

// merge puts the transmissions of two runs in the order of time.
func merge(a, b []transmission) []transmission {
	if len(b) == 0 {
		return a
	}
	all := make([]transmission, 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		if b[0].at < a[0].at {
			a, b = b, a
		}
		all, a = append(all, a[0]), a[1:]
	}
	return append(append(all, a...), b...)
}

// Leak is a difference outside the light cone: the events of a node before the change
// could have reached it. One event is nil if the run has none.
type Leak struct {
	Node    sim.NodeID
	Reached clock.Time // earliest time at which the change could have reached the node
	A, B    *trace.Event
}

// Outside returns the earliest difference outside the cone, or nil. Events of the mesh
// as a whole are not compared.
func (c Cone) Outside(a, b []trace.Event) *Leak {
	before, after := c.unreached(a), c.unreached(b)
	var first *Leak
	for id := range c {
		leak := c.compare(sim.NodeID(id), before[id], after[id])
		if leak != nil && (first == nil || leak.when() < first.when()) {
			first = leak
		}
	}
	return first
}

// unreached returns, by node, the events that the change could not have reached.
func (c Cone) unreached(events []trace.Event) [][]*trace.Event {
	by := make([][]*trace.Event, len(c))
	for i := range events {
		if e := &events[i]; e.Node != sim.NoNode && e.T < c[e.Node] {
			by[e.Node] = append(by[e.Node], e)
		}
	}
	return by
}

func (c Cone) compare(id sim.NodeID, a, b []*trace.Event) *Leak {
	leak := &Leak{Node: id, Reached: c[id]}
	for i := range max(len(a), len(b)) {
		if i < len(a) && i < len(b) && Same(a[i], b[i]) {
			continue
		}
		if i < len(a) {
			leak.A = a[i]
		}
		if i < len(b) {
			leak.B = b[i]
		}
		return leak
	}
	return nil
}

func (l *Leak) when() clock.Time {
	switch {
	case l.A == nil:
		return l.B.T
	case l.B == nil:
		return l.A.T
	}
	return min(l.A.T, l.B.T)
}
