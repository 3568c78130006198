package oracle

import (
	"fmt"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// cleanFlood floods one broadcast over the same mesh without faults. Every node forwards the first
// packet that it receives to all neighbours except the previous hop. Whatever the latencies, each
// link therefore carries the message once in each direction, except that the n − 1 links that
// deliver a first packet carry it in one direction only.
func cleanFlood(c *Case) string {
	links, both := c.neighbours()
	if c.linksVary() || !both || c.hasSybils() {
		return ""
	}
	source := int(c.Scenario.Seed.Stream("swarm/flood").Draw(sim.Key{}, 0) % uint64(len(links)))
	reach := distances(links, source)
	nodes, directed := 0, 0
	for i, d := range reach {
		if d >= 0 {
			nodes++
			directed += len(links[i])
		}
	}
	if nodes < 2 {
		return ""
	}
	s := c.variant()
	cleanLinks(s)
	forwardingOnly(s)
	s.Link.Duplicate, s.Faults, s.Expects, s.Measure, s.Registry, s.Memory = 0, nil, nil, schema.Measure{}, fullRegistry, nil
	for i := range s.Links {
		s.Links[i].Duplicate = nil
	}
	s.Duration = maxDrain
	s.Routing.Strategy, s.Routing.File, s.Routing.MaxHops, s.Routing.Fanout, s.Routing.SeenMax = "flood", "", 255, 0, 65536
	s.Traffic = []schema.Traffic{{Name: "flood", Kind: schema.Messages{Type: "MESSAGE"}, Size: schema.Bytes(200), From: schema.NodeSet{IDs: []string{c.Mesh.Nodes[source].ID}},
		To: schema.Target{How: schema.ToAll}, Arrivals: "periodic", Interval: time.Second, Count: 1}}
	back := &returnedCopy{}
	m := c.run(s, scenarios.Options{Sinks: []trace.Sink{back}}).Metrics
	want := int64(directed - nodes + 1)
	if m.Links.Transmissions != want || m.Traffic.Duplicates != want-int64(nodes-1) || m.Copies.Delivered != int64(nodes-1) {
		what := fmt.Sprintf("a flood from %s, covering %d nodes and %d links, sent %d packets (%d delivered, %d duplicates); expected: %d (%d, %d)",
			c.Mesh.Nodes[source].ID, nodes, directed/2, m.Links.Transmissions, m.Copies.Delivered, m.Traffic.Duplicates, want, nodes-1, want-int64(nodes-1))
		if back.first != nil {
			c.setEvidence(s, back.first)
			what += "; a node sent it back to the previous hop: " + c.describe(back.first)
		}
		return what
	}
	return ""
}

// returnedCopy is a sink that keeps the first packet that is sent back to its previous hop.
type returnedCopy struct{ first *trace.Event }

// Emit implements trace.Sink.
func (b *returnedCopy) Emit(e *trace.Event) {
	if n := len(e.Path); b.first == nil && e.Kind == trace.EnvelopeTransmitted && n > 2 && e.Path[n-1] == e.Path[n-3] {
		b.first = cloneEvent(e)
	}
}
