package linkmodel

import (
	"fmt"
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Transfers counts, for each event that forwards a stored envelope, the earlier transfers from that store.
func Transfers(r *record.Run) map[uint64]uint64 {
	if !r.Scenario.Routing.Stores() {
		return nil
	}
	earlier, byPut := map[uint64]uint64{}, map[uint64]uint64{}
	for i := range r.Index.About(record.Kinds(trace.EnvelopeForwarded)) {
		if e := &r.Events[i]; e.Cause > 0 && r.Events[e.Cause-1].Kind == trace.StorePut {
			earlier[e.Seq] = byPut[e.Cause]
			byPut[e.Cause]++
		}
	}
	return earlier
}

// tryStep is what each earlier transfer from a store adds to the source of a message's key.
const tryStep = 0x9E3779B97F4A7C15

// PacketKey returns the key that selects the random values of the packets of a send.
func (r Run) PacketKey(send *trace.Event) (key sim.Key, known bool) {
	key, known = r.KeyOf(send)
	key.Source += r.Transfers[send.Seq] * tryStep
	return key, known
}

// series identifies the messages of one node that share a key's source.
type series struct {
	origin  sim.NodeID
	typ     string
	flow    trace.Flow
	routing bool
}

// source is what the scenario says about a series.
type source struct {
	hash    uint64 // 0 if the scenario doesn't determine the keys
	path    string
	traffic *schema.Traffic // the entry that gives the sizes, or nil
	sizes   sim.Stream
	sent    uint64
}

// checkMessage checks the key and the size of an envelope that a node sends, since the model's
// results rest on both.
func (m *model) checkMessage(e *trace.Event) {
	fail := func(basis, format string, args ...any) {
		if m.found == nil {
			m.found = record.Violation(ruleAccounted, e, "%s %s", m.Name(e.Node), fmt.Sprintf(format, args...)).Because(basis)
		}
	}
	if e.Kind == trace.EnvelopeForwarded {
		if e.Cause == 0 || !m.BuiltIn(e.Node) {
			return
		}
		if came := &m.Events[e.Cause-1]; came.Kind == trace.EnvelopeTransmitted && came.ID == e.ID && came.Size != e.Size {
			fail(fmt.Sprintf("it got %d bytes in event #%d", came.Size, came.Seq), "forwards %d bytes", e.Size)
		}
		return
	}
	s := m.sourceOf(e)
	want := sim.Key{Source: s.hash, N: uint64(e.N)}
	if e.Control { // the count survives crashes
		want.N = s.sent
	}
	s.sent++
	got, known := m.PacketKey(e)
	if s.hash == 0 || !known || m.Custom {
		return
	}
	size, sized := s.size(want)
	if strings.HasPrefix(e.Type, "HCP_") { // the node completes the request
		size = max(size, int64(len(m.PayloadOf(e).Text)))
	}
	switch {
	case got.Source != want.Source:
		fail(fmt.Sprintf("that path hashes to %016x, but the key has %016x", want.Source, got.Source), "sends a message whose random values don't come from the path %s", s.path)
	case got.N != want.N:
		fail("the number selects the message's random values", "numbers a message on the path %s as %d; expected: %d", s.path, got.N, want.N)
	case sized && e.Size != size:
		fail("the size of the traffic "+s.traffic.Name, "sends a message of %d bytes; expected: %d", e.Size, size)
	}
}

// sourceOf returns the series of a routing message or an application message.
func (m *model) sourceOf(e *trace.Event) *source {
	id := series{e.Origin, e.Type, e.Flow, record.IsRouting(e)}
	if s := m.sources[id]; s != nil {
		return s
	}
	s, prefix, matches := &source{}, "message/"+m.Mesh.Nodes[e.Origin].Key, 0
	m.sources[id] = s
	if id.routing { // their keys name no peer
		s.path, matches = prefix+"/type/"+e.Type+"/*", 1
	}
	for i := range m.Scenario.Traffic {
		t := &m.Scenario.Traffic[i]
		messages, plain := t.Kind.(schema.Messages)
		if requests, is := t.Kind.(schema.Requests); e.Control || is && requests.Type != e.Type || plain && messages.Type != e.Type {
			continue // responses and segments have other keys
		}
		switch {
		case e.Flow.IsRow && t.File != "":
			s.path = prefix + "/traffic/" + t.Name + "/row/" + e.Flow.Name
			matches++
		case !e.Flow.IsRow && t.File == "" && t.Name == e.Flow.Name && t.To.How != schema.ToEach:
			if s.path = prefix + "/traffic/" + t.Name; plain {
				s.traffic, s.sizes = t, m.Scenario.Seed.Stream("traffic/"+t.Name+"/size")
			}
			matches++
		}
	}
	if matches == 1 {
		s.hash = sim.Hash(s.path)
	}
	return s
}

// size returns the size of a message, if its traffic entry has a fixed or a uniform one.
func (s *source) size(key sim.Key) (bytes int64, known bool) {
	if s.traffic == nil {
		return 0, false
	}
	switch k := s.traffic.Size.Kind.(type) {
	case schema.FixedSize:
		return k.Bytes, true
	case schema.UniformSize:
		return k.Min + int64(schema.Draw(s.sizes.Draw(key, 0)).Below(uint64(k.Max-k.Min)+1)), true
	}
	return 0, false
}
