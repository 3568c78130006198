package oracle

import (
	"meshsim/sim"
	"meshsim/trace"
)

// refusals checks that drops are justified. A link that reports an outage must be down or cut, and
// a node that reports a duplicate must have accepted that id before. A radio link
// reports an outage at the end of a frame, which the oracle air checks.
func refusals(c *Case) string {
	x, table := c.index(), c.outageTable()
	taken := newAcceptances(x)
	forgot := make([]int32, len(c.Mesh.Nodes)) // by node: the event in which it last lost its state
	delays := c.adversariesThat("delay")       // they accept a packet long before an event shows it
	for i, b := range x.about(kinds(trace.NodeUp, trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)) {
		switch e := &c.Events[i]; {
		case b.kind == trace.NodeUp && e.Lose >= trace.LoseState:
			forgot[b.node] = int32(i + 1)
		case accepts(b):
			taken.note(b, int32(i+1))
		case b.kind != trace.EnvelopeDropped:
		case b.reason == trace.Duplicate && taken.last(b) <= forgot[b.node] && !delays[b.node]:
			return "a node drops a packet as a duplicate, but it never accepted the original or should have forgotten it: " + c.cite(e)
		case (b.reason == trace.Partition || b.reason == trace.LinkIsDown) && len(c.Mesh.Contacts) == 0 && !table.links[x.links[b.link]].touch(b.t) && !c.record.isRadio(e.Node, e.Peer):
			return "a link drops a packet as if it were down or cut, but it is up: " + c.cite(e)
		}
	}
	return ""
}

// acceptances records the event, numbered from 1, in which a node last accepted an id. It tracks
// only the ids and nodes that appear in a duplicate drop.
type acceptances struct {
	refused []bool    // by envelope number
	places  numbering // maps envelope and node to an index into events
	events  []int32
}

func newAcceptances(x *eventIndex) *acceptances {
	a := &acceptances{refused: make([]bool, x.envelopes())}
	a.places.reset(len(x.briefs) / 16)
	for _, b := range x.about(kinds(trace.EnvelopeDropped)) {
		if b.reason == trace.Duplicate {
			a.refused[b.envelope] = true
			a.places.number(b.envelopeAtNode())
		}
	}
	a.events = make([]int32, a.places.count)
	return a
}

func (b *brief) envelopeAtNode() uint64 { return uint64(b.envelope)<<32 | uint64(uint32(b.node)) }

func (a *acceptances) note(accepted *brief, event int32) {
	if !a.refused[accepted.envelope] {
		return
	}
	if n, found := a.places.find(accepted.envelopeAtNode()); found {
		a.events[n] = event
	}
}

func (a *acceptances) last(duplicate *brief) int32 {
	n, _ := a.places.find(duplicate.envelopeAtNode())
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
func accepts(b *brief) bool {
	switch b.kind {
	case trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.StorePut:
		return true
	case trace.EnvelopeDropped:
		return b.layer == trace.Node && b.reason != trace.Duplicate && b.reason != trace.BadSignature && b.reason != trace.RateLimited && b.reason != trace.NodeIsDown
	}
	return false
}
