package selfcheck

import (
	"fmt"
	"slices"
	"time"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// remembered runs only the scenario's shared-memory traffic, over clean links, with one node
// isolated until all records are pushed. A minute later that node must have caught up, chunk by
// chunk, and every node must have every record.
func remembered(c *inspection) string {
	links, both := c.neighbours()
	n := len(links)
	if c.LinksVary() || !both || c.hasSybils() || n < 2 || n > 20 || slices.Contains(distances(links, 0), -1) {
		return ""
	}
	s := c.variant()
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool {
		_, is := t.Kind.(schema.Reflections)
		return !is || t.Start >= s.Duration
	})
	if len(s.Traffic) == 0 {
		return ""
	}
	over := s.Duration
	for i := range s.Traffic {
		t := &s.Traffic[i]
		t.Stop, t.Size = min(max(t.Stop, 0), over), schema.Bytes(10)
		if t.Stop == 0 {
			t.Stop = over
		}
	}
	oracle.CleanLinks(s)
	oracle.ForwardingOnly(s)
	setLatencies(s, evenLatency)
	s.Expects, s.Registry, s.Measure = nil, oracle.FullRegistry, schema.Measure{}
	routeBy(s, "shortest_path")
	s.Memory = &schema.Memory{Sync: time.Second, ChunkSize: 3, Limit: 65536}
	s.Faults = []schema.Fault{{Name: "late", Until: over, Kind: schema.Isolate{Nodes: schema.NodeList{c.Mesh.Nodes[n/2].ID}}}}
	s.Duration = over + time.Minute
	m := c.RunVariant(s, scenarios.Options{}).Metrics.Memory
	if m.Records > 0 && m.Completeness != 1 {
		return fmt.Sprintf("one minute after the last record was pushed, with clean links, the mean completeness is %.4f for %d records; expected: 1", m.Completeness, m.Records)
	}
	return ""
}
