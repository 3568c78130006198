package selfcheck

import (
	"fmt"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/graphmodel"
	"meshsim/sim"
)

// maxModelled is the most nodes for which the reference model builds an adjacency matrix.
const maxModelled = 500

// shape checks that a generated topology has the links that its definition implies. For a large one,
// it checks only their number.
func shape(c *inspection) string {
	switch c.Scenario.Topology.Kind.(type) {
	case nil, schema.OwnLinks, schema.LinkFile, schema.ContactPlan, schema.FieldTopology:
		return ""
	}
	m := c.Mesh
	if len(c.Scenario.Links) > 0 || c.hasSybils() || c.Scenario.Radio != nil { // these add or remove links
		m = must(topology.New((&schema.Scenario{Seed: c.Scenario.Seed, Duration: c.Scenario.Duration, Topology: c.Scenario.Topology, Nodes: keysOf(c.Scenario.Nodes)})))
	}
	kind := schema.KindName(c.Scenario.Topology.Kind)
	for _, l := range m.Links {
		if l.From == l.To {
			return c.Report(record.Violation("N15", nil, "the %s topology links %s to itself", kind, m.Nodes[l.From].ID))
		}
	}
	if want, known := linksOf(c.Scenario.Topology.Kind); known && int64(len(m.Links)/2) != want {
		return c.Report(record.Violation("N15", nil, "the %s topology with %d nodes has %d links; expected: %d", kind, len(m.Nodes), len(m.Links)/2, want))
	}
	if len(m.Nodes) > maxModelled {
		return ""
	}
	return c.Report(compareGraph(c.Schema(), m))
}

// compareGraph compares the links of a generated topology with the reference model.
func compareGraph(s *schema.Scenario, m *scenarios.Mesh) *record.Finding {
	var nodes []sim.NodeID
	var keys []string
	ids := generatedIDs(s, m)
	for _, id := range ids {
		node, _ := m.Lookup(id)
		nodes, keys = append(nodes, node), append(keys, m.Nodes[node].Key)
	}
	for a, row := range graphmodel.New(s.Topology.Kind, s.Seed, keys) {
		for b, linked := range row {
			if has := m.Link(nodes[a], nodes[b]) != nil; has != linked {
				verb := map[bool]string{true: "has", false: "lacks"}[has]
				return record.Violation("N15", nil, "the %s topology %s the link %s → %s, contrary to its definition", schema.KindName(s.Topology.Kind), verb, ids[a], ids[b]).
					Because(fmt.Sprintf("it has %d nodes, and the seed is %d", len(nodes), s.Seed))
			}
		}
	}
	return nil
}

// generatedIDs returns the ids of a generated topology's nodes by position. These are n0, n1, …,
// unless [[node]] has any other id: then its entries name the nodes in order.
func generatedIDs(s *schema.Scenario, m *scenarios.Mesh) []string {
	var defaults, listed []string
	for _, n := range m.Nodes {
		if n.Host == "" {
			defaults = append(defaults, fmt.Sprint("n", len(defaults)))
		}
	}
	for _, n := range s.Nodes {
		listed = append(listed, n.ID)
	}
	if slices.ContainsFunc(listed, func(id string) bool { return !slices.Contains(defaults, id) }) {
		return listed
	}
	return defaults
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
