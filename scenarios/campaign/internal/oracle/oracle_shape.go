package oracle

import (
	"fmt"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// shape checks that a generated topology has the expected number of links and no self-loops.
func shape(c *Case) string {
	want, known := linksOf(c.Scenario.Topology.Kind)
	if !known {
		return ""
	}
	m := c.Mesh
	if len(c.Scenario.Links) > 0 || c.hasSybils() || c.Scenario.Radio != nil { // these add or remove links
		m = must((&scenarios.Scenario{Seed: c.Scenario.Seed, Duration: c.Scenario.Duration, Topology: c.Scenario.Topology, Nodes: keysOf(c.Scenario.Nodes)}).Mesh())
	}
	kind := schema.KindName(c.Scenario.Topology.Kind)
	for _, l := range m.Links {
		if l.From == l.To {
			return fmt.Sprintf("the %s topology links %s to itself", kind, m.Nodes[l.From].ID)
		}
	}
	if got := int64(len(m.Links) / 2); got != want {
		return fmt.Sprintf("the %s topology with %d nodes has %d links; expected: %d", kind, len(m.Nodes), got, want)
	}
	return ""
}

// keysOf returns the nodes with only the fields that topology generators use.
func keysOf(nodes []schema.Node) (bare []schema.Node) {
	for _, n := range nodes {
		bare = append(bare, schema.Node{ID: n.ID, Key: n.Key})
	}
	return bare
}

// linksOf returns the number of links in a topology. known is false if the number is random or
// comes from a file.
func linksOf(kind schema.TopologyKind) (links int64, known bool) {
	switch k := kind.(type) {
	case schema.Line:
		return k.Nodes - 1, true
	case schema.Star:
		return k.Nodes - 1, true
	case schema.Tree:
		return k.Nodes - 1, true
	case schema.Ring:
		return k.Nodes, true
	case schema.Full:
		return k.Nodes * (k.Nodes - 1) / 2, true
	case schema.Grid:
		return 2*k.Rows*k.Columns - k.Rows - k.Columns, true
	case schema.Torus:
		return 2 * k.Rows * k.Columns, true
	case schema.SmallWorld:
		return k.Nodes * k.K / 2, true
	case schema.ScaleFree:
		return k.Attach * (k.Nodes - k.Attach), true
	}
	return 0, false
}
