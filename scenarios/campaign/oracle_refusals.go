package campaign

import (
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// refusals checks that links and nodes refuse copies for a reason: the link is down or
// cut, or the node accepted a copy with this id before.
func refusals(c *Case) string {
	table := c.outageTable()
	taken := map[trace.EnvelopeID]map[sim.NodeID]int{} // by which event, from 1, each node last accepted an id that some node calls a duplicate
	for i := range c.Events {
		if e := &c.Events[i]; e.Kind == trace.EnvelopeDropped && e.Reason == trace.Duplicate && taken[e.ID] == nil {
			taken[e.ID] = map[sim.NodeID]int{}
		}
	}
	forgot := make([]int, len(c.Mesh.Nodes)) // by which event each node last lost its state
	delays := c.adversariesThat("delay")     // they accept a copy long before an event shows it
	for i := range c.Events {
		e := &c.Events[i]
		link := topology.Ends{From: e.Node, To: e.Peer}
		if e.ByReceiver() {
			link = topology.Ends{From: e.Peer, To: e.Node}
		}
		switch {
		case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
			forgot[e.Node] = i + 1
		case accepts(e):
			if by := taken[e.ID]; by != nil {
				by[e.Node] = i + 1
			}
		case e.Kind != trace.EnvelopeDropped:
		case e.Reason == trace.Duplicate && taken[e.ID][e.Node] <= forgot[e.Node] && !delays[e.Node]:
			return "a node refuses a copy as a duplicate, but never accepted one before, or should have forgotten it: " + c.cite(e)
		case (e.Reason == trace.Partition || e.Reason == trace.LinkIsDown) && len(c.Mesh.Contacts) == 0 && !table.links[link].touch(e.T):
			return "a link that is neither down nor cut drops a copy as if it were: " + c.cite(e)
		}
	}
	return ""
}

// adversariesThat returns the adversaries with a behaviour.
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

// accepts reports whether an event shows that a node accepted a copy: it sends or
// delivers it, or drops it for a reason that comes after the check for duplicates.
func accepts(e *trace.Event) bool {
	switch e.Kind {
	case trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered:
		return true
	case trace.EnvelopeDropped:
		return e.Layer == trace.Node && e.Reason != trace.Duplicate && e.Reason != trace.BadSignature && e.Reason != trace.NodeIsDown
	}
	return false
}
