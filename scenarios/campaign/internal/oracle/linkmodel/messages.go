package linkmodel

import (
	"fmt"
	"strings"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Keys gives the keys that select the random values of packets.
type Keys struct {
	ofMessage func(*trace.Event) (sim.Key, bool)
	tries     map[uint64]uint64 // by number of an envelope_forwarded event: earlier transfers from the same store
}

// NewKeys returns the keys of a run. ofMessage returns the key with which the origin sent the envelope
// of an event, if that is known. stored yields the sends of stored envelopes.
func NewKeys(ofMessage func(*trace.Event) (sim.Key, bool), stored []*trace.Event) *Keys {
	k, byPut := &Keys{ofMessage, map[uint64]uint64{}}, map[uint64]uint64{}
	for _, e := range stored {
		k.tries[e.Seq] = byPut[e.Cause]
		byPut[e.Cause]++
	}
	return k
}

// tryStep is what each earlier transfer from a store adds to the source of a message's key.
const tryStep = 0x9E3779B97F4A7C15

// Of returns the key of the packets of an envelope_sent or envelope_forwarded event.
func (k *Keys) Of(send *trace.Event) (key sim.Key, known bool) {
	key, known = k.ofMessage(send)
	key.Source += k.tries[send.Seq] * tryStep
	return key, known
}

// series identifies the messages of one node that share a key's source.
type series struct {
	origin sim.NodeID
	typ    string
	flow   trace.Flow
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
			m.found = record.Violation(ruleAccounted, e, "%s %s", m.name(e.Node), fmt.Sprintf(format, args...)).Because(basis)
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
	got, known := m.Keys.Of(e)
	if s.hash == 0 || !known || m.Custom {
		return
	}
	size, sized := s.size(want)
	if strings.HasPrefix(e.Type, "HCP_") { // the node completes the request
		size = max(size, int64(len(m.Payload(e).Text)))
	}
	if got != want {
		fail(fmt.Sprintf("it is message %d on the path %s", want.N, s.path), "sends a message with the key %v; expected: %v", got, want)
	} else if sized && e.Size != size {
		fail("the size of the traffic "+s.traffic.Name, "sends a message of %d bytes; expected: %d", e.Size, size)
	}
}

// sourceOf returns the series of a routing message or an application message.
func (m *model) sourceOf(e *trace.Event) *source {
	id := series{e.Origin, e.Type, e.Flow}
	if s := m.sources[id]; s != nil {
		return s
	}
	s, prefix, matches := &source{}, "message/"+m.Mesh.Nodes[e.Origin].Key, 0
	m.sources[id] = s
	if e.Control && record.IsRouting(e.Type) { // their keys name no peer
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
