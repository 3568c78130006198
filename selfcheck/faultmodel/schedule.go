package faultmodel

import (
	"iter"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Run is a captured run.
type Run struct {
	Scenario *schema.Scenario
	Faults   []schema.Fault // with all random choices resolved
	Mesh     *scenarios.Mesh
	End      clock.Time // the run may have stopped in the middle of this instant

	Reports iter.Seq[*trace.Event] // the events of the kinds in ReportKinds, in order
}

// ReportKinds are the kinds of events that report changes.
var ReportKinds = []trace.Kind{trace.FaultBegin, trace.FaultEnd, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp}

// Schedule says when the nodes and links of a run are in which state.
type Schedule struct {
	Initial *Change   // begins the outages that are in effect before the run, at −1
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
	Down    Spans // it is out of contact, or a fault has taken it down
	Blocked Spans // it takes no packets, since it is out of contact, down or cut
	Severed Spans // it delivers none either, since it is down or cut
	Held    Spans
	Changed []Span // by link_set or clog, in order of start time; they may overlap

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
	s.apply(s.Initial)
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
			s.links[ends].update(ends, o, c)
		}
	}
}

var losses = map[string]trace.StateLoss{"state": trace.LoseState, "identity": trace.LoseIdentity}

func (n *Node) update(id sim.NodeID, o *Outage, c *Change) {
	if o.Effect == Crashed && c.Begins {
		crash, _ := o.Fault.Kind.(schema.NodeCrash)
		churn, _ := o.Fault.Kind.(schema.Churn)
		n.lose = max(n.lose, trace.LoseNothing, losses[crash.Lose], losses[churn.Lose])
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

func (l *Link) update(ends topology.Ends, o *Outage, c *Change) {
	if o.Effect == Set && c.Begins {
		l.Changed = append(l.Changed, Span{c.At, clock.Never, c})
	} else if o.Effect == Set {
		l.Changed[slices.IndexFunc(l.Changed, func(s Span) bool { return s.By.Outages[0] == o })].To = c.At
	}
	severed, down := l.active[Down]+l.active[Cut] > 0, l.active[Down]+l.active[OutOfContact] > 0
	l.Held.set(l.active[Held] > 0, c)
	l.Severed.set(severed, c)
	l.Blocked.set(severed || down, c)
	if l.Down.set(down, c) {
		r := report{kind: trace.LinkUp, at: c.At, node: ends.From, peer: ends.To}
		if down {
			r.kind = trace.LinkDown
		}
		c.expected = append(c.expected, r)
	}
}
