package selfcheck

import (
	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/airmodel"
	"meshsim/selfcheck/contactmodel"
	"meshsim/trace"
)

// tracks checks the links of a field against the distances of its nodes: first their tracks, then
// the computed contacts, and then the run's events.
func tracks(c *inspection) string {
	k, isField := c.Scenario.Topology.Kind.(schema.FieldTopology)
	if !isField || c.Mesh.Tracks == nil {
		return ""
	}
	if what := contactmodel.CheckTracks(c.record.Scenario, c.Mesh, k.Area); what != "" {
		return c.Report(record.Violation("N16", nil, "%s", what).Given("mobility"))
	}
	added := c.addedLinks()
	field := contactmodel.Field{
		Mesh: c.Mesh, End: clock.Time(c.Scenario.Duration), Seed: c.Scenario.Seed, Rule: "N17",
		Range: func(topology.Ends) float64 { return float64(k.Range) },
		Exempt: func(l topology.Ends) bool {
			return added[l] || c.Mesh.Nodes[l.From].Host != "" || c.Mesh.Nodes[l.To].Host != ""
		},
	}
	if exempt := field.Exempt; c.Scenario.Radio != nil {
		levels := airmodel.NewLevels(c.Schema(), c.Mesh)
		field.Range, field.Slack, field.Rule, added = levels.Range, airmodel.RangeSlack, "U1", nil
		field.Exempt = func(l topology.Ends) bool { return exempt(l) || levels.IsFixed(l) }
	}
	if f := field.Check(); f != nil {
		return c.Report(f)
	}
	for e := range c.EventsOf([]trace.Kind{trace.LinkUp, trace.EnvelopeTransmitted}) {
		if link := (topology.Ends{From: e.Node, To: e.Peer}); !field.Exempt(link) {
			if f := field.CheckState(link, e.T, true); f != nil {
				f.Event = e
				return c.Report(f)
			}
		}
	}
	return ""
}

// addedLinks returns the links that [[links]] may have added to a field. They are always up.
func (c *inspection) addedLinks() map[topology.Ends]bool {
	added := map[topology.Ends]bool{}
	add := func(from, to string) {
		a, _ := c.Mesh.Lookup(from)
		b, _ := c.Mesh.Lookup(to)
		added[topology.Ends{From: a, To: b}] = c.Mesh.Link(a, b) != nil
	}
	for _, l := range c.Scenario.Links {
		for from, to := range effective.Directions(&l, c.Mesh.Lookup) {
			add(from, to)
		}
	}
	for _, contact := range c.Mesh.Contacts {
		delete(added, topology.Ends{From: contact.From, To: contact.To})
	}
	return added
}
