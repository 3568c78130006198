package oracle

import (
	"meshsim/fuzz/oracle/airmodel"
	"meshsim/fuzz/oracle/linkmodel"
	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// wires compares the run's wires with an independent reference model.
func wires(c *Case) string { return c.checkLinks(linkmodel.Check) }

// air does the same for radios.
func air(c *Case) string {
	if c.Scenario.Radio == nil {
		return ""
	}
	return c.checkLinks(airmodel.Check)
}

// order checks that packets leave a wire in the order in which they were sent, whatever its queue
// policy and its holds.
func order(c *Case) string {
	x := c.index()
	last := make([]*record.Brief, len(x.Links)) // by link: its last transmission
	for i, b := range x.About(record.Kinds(trace.EnvelopeTransmitted)) {
		if before, e := last[b.Link], &c.Events[i]; before != nil && b.Cause < before.Cause && !e.ByRadio() {
			return c.report(record.Violation("N7", e, "the link %s → %s transmits a packet after one that was enqueued later", c.name(e.Node), c.name(e.Peer)).
				Since(&c.Events[before.Seq-1]))
		}
		last[b.Link] = b
	}
	return ""
}

// checkLinks runs a model of links, which needs a schedule that the run has kept.
func (c *Case) checkLinks(check func(linkmodel.Run) *record.Finding) string {
	if f := c.schedule().Finding; f != nil {
		return c.report(f)
	}
	return c.report(check(c.linkRun()))
}

func (c *Case) linkRun() linkmodel.Run {
	custom, delays := HasOwnProtocols(c.scenario()), c.adversariesThat("delay")
	return linkmodel.Run{
		Run: c.record, End: c.end(), Schedule: c.schedule(), Transfers: linkmodel.Transfers(c.record), Custom: custom,
		BuiltIn: func(node sim.NodeID) bool { return !custom && c.record.Honest(node) },
		Keeps:   func(node sim.NodeID) bool { return custom || delays[node] },
	}
}
