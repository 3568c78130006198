package oracle

import "meshsim/scenarios/campaign/internal/oracle/airmodel"

// air compares the run's radios with an independent reference model.
func air(c *Case) string {
	if c.Scenario.Radio == nil {
		return ""
	}
	if f := c.schedule().Finding; f != nil {
		return c.report(f)
	}
	return c.report(airmodel.Check(airmodel.Run{
		Scenario: c.record.Scenario, Mesh: c.Mesh, Events: c.Events, End: c.end(), Effects: c.record.CausedBy,
		Schedule: c.schedule(), Keys: c.packetKeys(), Custom: HasOwnNodes(c.Scenario), BuiltIn: c.builtIn(), Keeps: c.keeps(),
	}))
}
