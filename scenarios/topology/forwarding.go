package topology

import (
	"meshsim/internal/forwarding"
	"meshsim/internal/strategy"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Forwarding returns the links of m that the scenario's routing strategy could ever use, and the
// nodes that relay. The scenario must have its defaults.
func Forwarding(s *schema.Scenario, m *Mesh) *forwarding.Graph {
	rules := strategy.Of(s.Routing.Strategy)
	c := forwarding.Config{Nodes: len(m.Nodes), Links: make([]forwarding.Link, 0, len(m.Links)), OneHop: rules.OneHop}
	for i := range m.Links {
		l := &m.Links[i]
		needsReverse := rules.NeedsReverse(l.Radio)
		refused := needsReverse && !m.TwoWay(l)
		if refused && rules.Stores { // the other strategies flood broadcasts over any link
			continue
		}
		c.Links = append(c.Links, forwarding.Link{From: l.From, To: l.To, Radio: l.Radio, NeedsReverse: needsReverse, BroadcastOnly: refused})
	}
	for i := range m.Nodes {
		if rules.Floods && m.Nodes[i].Role == "mute" {
			c.Mute = append(c.Mute, sim.NodeID(i))
		}
	}
	return forwarding.New(c)
}
