package oracle

import (
	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// refusals checks the reasons that nodes give for their drops. A node that reports a duplicate must have
// accepted that id before. Nor may it blame a crash while it is up.
func refusals(c *Case) string {
	x := c.index()
	taken := newAcceptances(x)
	forgot := make([]int32, len(c.Mesh.Nodes)) // by node: the event in which it last lost its state
	delays := c.adversariesThat("delay")       // they accept a packet long before an event shows it
	for i, b := range x.About(record.Kinds(trace.NodeUp, trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)) {
		switch e := &c.Events[i]; {
		case b.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
			forgot[b.Node] = int32(i + 1)
		case accepts(b):
			taken.note(b, int32(i+1))
		case b.Kind != trace.EnvelopeDropped:
		case b.Reason == trace.Duplicate && taken.last(b) <= forgot[b.Node] && !delays[b.Node]:
			return c.report(record.Violation("F10", e, "%s drops a packet as a duplicate, but has not accepted its id since it last lost its state", c.name(e.Node)))
		}
	}
	return c.report(c.wrongBlame())
}

// wrongBlame finds a drop by a running node whose reason only a crash can have.
func (c *Case) wrongBlame() *record.Finding {
	type crash struct {
		node sim.NodeID
		at   clock.Time
	}
	crashes := map[crash]bool{} // the drops of a crash may precede its event
	for e := range c.events([]trace.Kind{trace.NodeDown}) {
		crashes[crash{e.Node, e.T}] = true
	}
	up := make([]bool, len(c.Mesh.Nodes))
	for i, b := range c.index().About(record.Kinds(trace.NodeUp, trace.NodeDown, trace.EnvelopeDropped)) {
		switch e := &c.Events[i]; {
		case b.Kind != trace.EnvelopeDropped:
			up[b.Node] = b.Kind == trace.NodeUp
		case b.Layer != trace.Node:
		case b.Reason == trace.NodeIsDown && up[b.Node] && !crashes[crash{b.Node, b.T}]:
			return record.Violation("N14", e, "%s drops a packet as node_down while it is up", c.name(b.Node))
		}
	}
	return nil
}

// acceptances records the event, numbered from 1, in which a node last accepted an id. It tracks
// only the ids and nodes that appear in a duplicate drop.
type acceptances struct {
	refused []bool           // by envelope number
	places  record.Numbering // maps envelope and node to an index into events
	events  []int32
}

func newAcceptances(x *record.Index) *acceptances {
	a := &acceptances{refused: make([]bool, x.Envelopes())}
	a.places.Reset(len(x.Briefs) / 16)
	for _, b := range x.About(record.Kinds(trace.EnvelopeDropped)) {
		if b.Reason == trace.Duplicate {
			a.refused[b.Envelope] = true
			a.places.Number(envelopeAtNode(b))
		}
	}
	a.events = make([]int32, a.places.Count)
	return a
}

func envelopeAtNode(b *record.Brief) uint64 {
	return uint64(b.Envelope)<<32 | uint64(uint32(b.Node))
}

func (a *acceptances) note(accepted *record.Brief, event int32) {
	if !a.refused[accepted.Envelope] {
		return
	}
	if n, found := a.places.Find(envelopeAtNode(accepted)); found {
		a.events[n] = event
	}
}

func (a *acceptances) last(duplicate *record.Brief) int32 {
	n, _ := a.places.Find(envelopeAtNode(duplicate))
	return a.events[n]
}

// adversariesThat returns the nodes that have the given adversary behaviour.
func (c *Case) adversariesThat(misbehave string) map[sim.NodeID]bool {
	of := map[sim.NodeID]bool{}
	for _, a := range c.Result.Adversaries {
		for _, id := range a.Nodes {
			if node, ok := c.Mesh.Lookup(id); ok && a.Behaviour == misbehave {
				of[node] = true
			}
		}
	}
	return of
}

// accepts reports whether an event shows that a node accepted a packet. The node sends, stores or
// delivers it, or drops it for a reason that is checked after duplicates.
func accepts(b *record.Brief) bool {
	switch b.Kind {
	case trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.StorePut:
		return true
	case trace.EnvelopeDropped:
		return b.Layer == trace.Node && b.Reason != trace.Duplicate && b.Reason != trace.BadSignature && !b.Reason.BeforeProtocols()
	}
	return false
}
