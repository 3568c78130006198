package faultmodel

import (
	"iter"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Run is a captured run.
type Run struct {
	Scenario *scenarios.Scenario
	Faults   []schema.Fault // with all random choices resolved
	Mesh     *scenarios.Mesh
	End      clock.Time // the run may have stopped in the middle of this instant

	Reports iter.Seq[*trace.Event] // the events of the kinds in ReportKinds, in order
}

// ReportKinds are the kinds of events that report changes.
var ReportKinds = []trace.Kind{trace.FaultBegin, trace.FaultEnd, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp}

// Schedule says when the nodes and links of a run are in which state.
type Schedule struct {
	Initial []*Outage // in effect before the first change
	Changes []*Change // in the order in which they take effect
	Nodes   []Node
	links   map[topology.Ends]*Link

	// Finding is the first report that is missing, early, late or not due, or nil.
	Finding *record.Finding
}

// Node is the schedule of a node.
type Node struct {
	Down, Paused Spans

	active      [Paused + 1]int // outages by effect
	incarnation int64
	lose        trace.StateLoss // the most that a crash has taken since the node last started
}

// Link is the schedule of a link.
type Link struct {
	Blocked Spans // it takes no packets, since it is out of contact, down or cut
	Severed Spans // it delivers none either, since it is down or cut
	Held    Spans

	down   Spans
	active [Set + 1]int // outages by effect
}

var steady = &Link{}

// Link returns the schedule of a link. The caller must not change it.
func (s *Schedule) Link(ends topology.Ends) *Link {
	if l := s.links[ends]; l != nil {
		return l
	}
	return steady
}

// New computes the schedule of a run, and compares it with the run's reports.
func New(r Run) *Schedule {
	s := &Schedule{Nodes: make([]Node, len(r.Mesh.Nodes)), links: map[topology.Ends]*Link{}}
	s.Initial, s.Changes = plan(r)
	s.apply(&Change{At: -1, Begins: true, Outages: s.Initial})
	for _, c := range s.Changes {
		s.apply(c)
	}
	s.Finding = s.compare(r)
	return s
}

// apply makes a change, and notes the reports that are due.
func (s *Schedule) apply(c *Change) {
	step, kind := -1, trace.FaultEnd
	if c.Begins {
		step, kind = 1, trace.FaultBegin
	}
	if c.fault != nil {
		c.expected = append(c.expected, report{kind: kind, at: c.At, node: sim.NoNode, peer: sim.NoNode, name: c.fault.Name})
	}
	for _, o := range c.Outages {
		for _, id := range o.Nodes {
			s.Nodes[id].active[o.Effect] += step
			s.Nodes[id].update(id, o, c)
		}
		for _, ends := range o.Links {
			if s.links[ends] == nil {
				s.links[ends] = &Link{}
			}
			s.links[ends].active[o.Effect] += step
			s.links[ends].update(ends, c)
		}
	}
}

func (n *Node) update(id sim.NodeID, o *Outage, c *Change) {
	if o.Effect == Crashed && c.Begins {
		n.lose = max(n.lose, lossOf(o.Fault.Kind))
	}
	n.Paused.set(n.active[Paused] > 0, c)
	down := n.active[Absent]+n.active[Crashed] > 0
	if !n.Down.set(down, c) {
		return
	}
	r := report{kind: trace.NodeDown, at: c.At, node: id, peer: sim.NoNode}
	if !down {
		if n.incarnation++; n.incarnation > 1 {
			r.lose = n.lose
		}
		r.kind, n.lose = trace.NodeUp, trace.NoLose
	}
	r.incarnation = n.incarnation
	c.expected = append(c.expected, r)
}

func lossOf(kind schema.FaultKind) trace.StateLoss {
	lose := ""
	switch k := kind.(type) {
	case schema.NodeCrash:
		lose = k.Lose
	case schema.Churn:
		lose = k.Lose
	}
	switch lose {
	case "state":
		return trace.LoseState
	case "identity":
		return trace.LoseIdentity
	}
	return trace.LoseNothing
}

func (l *Link) update(ends topology.Ends, c *Change) {
	severed, down := l.active[Down]+l.active[Cut] > 0, l.active[Down]+l.active[OutOfContact] > 0
	l.Held.set(l.active[Held] > 0, c)
	l.Severed.set(severed, c)
	l.Blocked.set(severed || down, c)
	if l.down.set(down, c) {
		r := report{kind: trace.LinkUp, at: c.At, node: ends.From, peer: ends.To}
		if down {
			r.kind = trace.LinkDown
		}
		c.expected = append(c.expected, r)
	}
}
