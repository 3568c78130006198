package oracle

import (
	"meshsim/scenarios/campaign/internal/oracle/linkmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// wires compares the run's wires with an independent reference model.
func wires(c *Case) string {
	if f := c.schedule().Finding; f != nil {
		return c.report(f)
	}
	return c.report(linkmodel.Check(linkmodel.Run{
		Scenario: c.record.Scenario, Mesh: c.Mesh, Events: c.Events, End: c.end(),
		Schedule: c.schedule(), Keys: c.packetKeys(), Payload: c.record.PayloadOf,
		Custom: HasOwnNodes(c.Scenario), BuiltIn: c.builtIn(), Keeps: c.keeps(),
	}))
}

func (c *Case) packetKeys() *linkmodel.Keys {
	var stored []*trace.Event
	if c.Scenario.Routing.Stores() {
		for e := range c.events([]trace.Kind{trace.EnvelopeForwarded}) {
			if e.Cause > 0 && c.Events[e.Cause-1].Kind == trace.StorePut {
				stored = append(stored, e)
			}
		}
	}
	return linkmodel.NewKeys(c.record.KeyOf, stored)
}

// builtIn returns a test for nodes that are honest and run the built-in protocols.
func (c *Case) builtIn() func(sim.NodeID) bool {
	custom := HasOwnNodes(c.Scenario)
	return func(node sim.NodeID) bool { return !custom && c.record.Honest(node) }
}

// keeps returns a test for nodes that may take a packet without an event.
func (c *Case) keeps() func(sim.NodeID) bool {
	custom, delays := HasOwnNodes(c.Scenario), c.adversariesThat("delay")
	return func(node sim.NodeID) bool { return custom || delays[node] }
}
