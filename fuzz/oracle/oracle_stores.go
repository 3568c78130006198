package oracle

import "meshsim/fuzz/oracle/storemodel"

// stores compares each step of the nodes' stores with the reference model.
func stores(c *Case) string {
	if !c.Scenario.Routing.Stores() || c.record.Result == nil {
		return ""
	}
	return c.report(storemodel.Check(c.record, c.resolved().Faults, c.schedule().Changes))
}
