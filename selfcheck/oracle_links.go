package selfcheck

import (
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/airmodel"
	"meshsim/selfcheck/linkmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// wires compares the run's wires with an independent reference model.
func wires(c *inspection) string { return c.checkLinks(linkmodel.Check) }

// air does the same for radios.
func air(c *inspection) string {
	if c.Scenario.Radio == nil {
		return ""
	}
	return c.checkLinks(airmodel.Check)
}

// order checks that packets leave a wire in the order in which they were sent, whatever its queue
// policy and its holds.
func order(c *inspection) string {
	x := c.Index()
	last := make([]*record.Brief, len(x.Links)) // by link: its last transmission
	for i, b := range x.About(record.Kinds(trace.EnvelopeTransmitted)) {
		if before, e := last[b.Link], &c.Events[i]; before != nil && b.Cause < before.Cause && !e.ByRadio() {
			return c.Report(record.Violation("N7", e, "the link %s → %s transmits a packet after one that was enqueued later", c.Name(e.Node), c.Name(e.Peer)).
				Since(&c.Events[before.Seq-1]))
		}
		last[b.Link] = b
	}
	return ""
}

// checkLinks runs a model of links, which needs a schedule that the run has kept.
func (c *inspection) checkLinks(check func(linkmodel.Run) *record.Finding) string {
	if f := c.schedule().Finding; f != nil {
		return c.Report(f)
	}
	return c.Report(check(c.linkRun()))
}

func (c *inspection) linkRun() linkmodel.Run {
	custom, delays := oracle.HasOwnProtocols(c.Schema()), c.AdversariesThat("delay")
	return linkmodel.Run{
		Run: c.record, End: c.End(), Schedule: c.schedule(), Transfers: linkmodel.Transfers(c.record), Custom: custom,
		BuiltIn: func(node sim.NodeID) bool { return !custom && c.record.Honest(node) },
		Keeps:   func(node sim.NodeID) bool { return custom || delays[node] },
	}
}
