package oracle

import (
	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/airmodel"
	"meshsim/sim"
)

// air compares the run's radios with an independent reference model.
func air(c *Case) string {
	if c.Scenario.Radio == nil {
		return ""
	}
	r, table, custom := c.record, c.outageTable(), HasOwnNodes(c.Scenario)
	found := airmodel.Check(airmodel.Run{
		Scenario: r.Scenario, Faults: c.resolved().Faults, Mesh: c.Mesh, Events: c.Events,
		Partitions: c.partitionedLinks(), Effects: r.CausedBy,
		BuiltIn: func(node sim.NodeID) bool { return !custom && r.Honest(node) },
		Defers: func(node sim.NodeID, t clock.Time) bool {
			return custom || table.delays[node] || table.paused[node].touch(t)
		},
	})
	if found == nil {
		return ""
	}
	return found.What + ": " + c.cite(found.Event)
}
