package assemble

import (
	"cmp"

	"meshsim/clock"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// readRadios adds the shared channel, if the scenario has one, to the configuration of a world.
func (b *Builder) readRadios(c *world.Config) {
	m := b.Mesh
	if m.Radio == nil {
		return
	}
	c.Radios = &world.Radios{Config: *m.Radio}
	c.Metrics.Radio = &observe.RadioConfig{Nodes: make([]bool, len(m.Nodes)), HalfDuplex: m.Radio.Collisions, Access: m.Radio.IdleAccess()}
	if m.Radio.DutyCycle < sim.One {
		c.Metrics.Radio.PerHour = m.Radio.PerHour()
	}
	for i := range m.Nodes {
		c.Metrics.Radio.InUse = append(c.Metrics.Radio.InUse, observe.Interval{Start: m.Nodes[i].Joins, End: cmp.Or(m.Nodes[i].Leaves, clock.Never)})
		if m.Nodes[i].Radio {
			c.Radios.Nodes, c.Metrics.Radio.Nodes[i] = append(c.Radios.Nodes, sim.NodeID(i)), true
		}
	}
	for i := range m.Links {
		l := &m.Links[i]
		if !l.Radio {
			continue
		}
		link := world.RadioLink{From: l.From, To: l.To, Level: m.Level(l, 0)}
		if l.Moving {
			link.LevelAt = func(t clock.Time) radio.Level { return m.Level(l, t) }
		}
		c.Radios.Links = append(c.Radios.Links, link)
	}
}
