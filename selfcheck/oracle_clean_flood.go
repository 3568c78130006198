package selfcheck

import (
	"time"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// cleanFlood floods one broadcast over the same mesh without faults. Every node forwards the first
// packet that it receives to all neighbours except the previous hop. Whatever the latencies, each
// link therefore carries the message once in each direction, except that the n − 1 links that
// deliver a first packet carry it in one direction only. A radio instead sends one frame, which
// gives a packet to every node that hears it, including the previous hop.
func cleanFlood(c *inspection) string {
	links, both := c.neighbours()
	if len(c.Mesh.Links) == 0 || c.LinksVary() || !both && c.Scenario.Radio == nil || c.hasSybils() {
		return ""
	}
	// The source is the sender of a link, so that shrinking can remove isolated nodes without moving it.
	source := int(c.Mesh.Links[c.Scenario.Seed.Stream("swarm/flood").Draw(sim.Key{}, 0)%uint64(len(c.Mesh.Links))].From)
	reach := distances(links, source)
	nodes, directed, frames := 0, 0, int64(0)
	for i, d := range reach {
		if d >= 0 {
			nodes++
			directed += len(links[i])
			if c.Mesh.Nodes[i].Radio {
				frames++
			}
		}
	}
	s := c.variant()
	oracle.CleanLinks(s)
	oracle.ForwardingOnly(s)
	s.Link.Duplicate, s.Faults, s.Expects, s.Measure, s.Registry, s.Memory = 0, nil, nil, schema.Measure{}, oracle.FullRegistry, nil
	for i := range s.Links {
		s.Links[i].Duplicate = nil
	}
	if s.Duration = maxDrain; s.Radio != nil {
		s.Duration = 24 * time.Hour // LoRa frames can take seconds each
	}
	routeBy(s, "flood")
	s.Traffic = []schema.Traffic{{Name: "flood", Kind: schema.Messages{Type: "MESSAGE"}, Size: schema.Bytes(200), From: schema.NodeSet{IDs: []string{c.Mesh.Nodes[source].ID}},
		To: schema.Target{How: schema.ToAll}, Arrivals: "periodic", Interval: time.Second, Count: 1}}
	back := &floodRecorder{inspection: c}
	m := c.RunVariant(s, scenarios.Options{Sinks: []trace.Sink{back}}).Metrics
	const settings = "routing.strategy routing.max_hops"
	want := int64(directed - nodes + 1 + back.unsaved)
	if m.Links.Transmissions != want || m.Traffic.Duplicates != want-int64(nodes-1) || m.Copies.Delivered != int64(nodes-1) {
		f := record.Violation("R2", back.first, "a flood from %s, covering %d nodes and %d links, sent %d packets (%d delivered, %d duplicates); expected: %d (%d, %d)",
			c.Mesh.Nodes[source].ID, nodes, directed/2, m.Links.Transmissions, m.Copies.Delivered, m.Traffic.Duplicates, want, nodes-1, want-int64(nodes-1))
		if back.first != nil {
			f.What += "; a node sent it back to the previous hop: " + c.Describe(back.first)
		}
		return c.ReportIn(s, f.Given(settings))
	}
	if back.frames != frames {
		return c.ReportIn(s, record.Violation("V5", nil, "a flood from %s, covering %d nodes with a radio, sent %d frames; expected: one each", c.Mesh.Nodes[source].ID, frames, back.frames).Given(settings))
	}
	return ""
}

// floodRecorder is a sink that follows a flood.
type floodRecorder struct {
	*inspection
	first   *trace.Event // the first packet that a wire takes back to its previous hop
	unsaved int          // deliveries at nodes that have no wire to the previous hop, and so save no packet
	frames  int64
}

// Emit implements trace.Sink.
func (b *floodRecorder) Emit(e *trace.Event) {
	switch n := len(e.Path); {
	case e.Kind == trace.RadioFrame:
		b.frames++
	case e.Kind == trace.EnvelopeDelivered && b.Mesh.Radio != nil:
		if l := b.Mesh.Link(e.Node, e.Path[n-2]); l == nil || l.Radio {
			b.unsaved++
		}
	case b.first == nil && e.Kind == trace.EnvelopeTransmitted && !e.ByRadio() && n > 2 && e.Path[n-1] == e.Path[n-3]:
		b.first = oracle.CloneEvent(e)
	}
}
