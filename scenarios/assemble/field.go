package assemble

import (
	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace/observe"
)

// fieldContacts returns the contacts for the mobility metrics, or nil if the topology is not a field.
func (b *Builder) fieldContacts() *observe.FieldConfig {
	if _, field := b.Scenario.Topology.Kind.(schema.FieldTopology); !field {
		return nil
	}
	m, plan := b.Mesh, b.Mesh.Contacts
	c := &observe.FieldConfig{Nodes: len(m.Primary())}
	for i, span := range m.Present {
		if m.Nodes[i].Host == "" {
			c.Present = append(c.Present, observe.Interval(span))
		}
	}
	for i := range m.Links {
		l, planned := &m.Links[i], false
		counts := !m.Sybil(l) && (l.From < l.To || !m.TwoWay(l))
		for ; len(plan) > 0 && plan[0].From == l.From && plan[0].To == l.To; plan = plan[1:] {
			if planned = true; counts {
				c.Contacts = append(c.Contacts, observe.Interval{Start: plan[0].Start, End: plan[0].End})
			}
		}
		if counts && !planned {
			c.Contacts = append(c.Contacts, observe.Interval{End: clock.Never})
		}
	}
	return c
}
