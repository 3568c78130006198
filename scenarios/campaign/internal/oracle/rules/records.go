package rules

import (
	"slices"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// records checks the sync messages of nodes against the contents of their logs. See
// docs/protocols.md, "Shared memory".
func records(r *replay) *finding {
	if r.Scenario.Memory == nil && !r.Index.Has(record.Kinds(trace.MemoryUpdated)) {
		return nil
	}
	m := &recordsModel{r, map[sim.NodeID]*nodeLog{}, map[[2]sim.NodeID]cursor{}}
	return r.followSteady(record.Kinds(trace.NodeUp, trace.MemoryUpdated)|record.MemoryMessages, m.take)
}

type nodeLog struct {
	id      uint64 // the incarnation in which it began
	records []string
	known   map[string]bool
}

// cursor is how far a node has read the log of a peer.
type cursor struct{ log, next uint64 }

type recordsModel struct {
	*replay
	logs    map[sim.NodeID]*nodeLog
	cursors map[[2]sim.NodeID]cursor // by reader and peer
}

func (m *recordsModel) take(e *trace.Event) *finding {
	log := m.logs[e.Node]
	switch {
	case e.Kind == trace.NodeUp:
		if log == nil || e.Lose >= trace.LoseState {
			m.logs[e.Node] = &nodeLog{id: uint64(e.Incarnation), known: map[string]bool{}}
			for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
				delete(m.cursors, [2]sim.NodeID{e.Node, peer})
			}
		}
	case log == nil:
	case e.Kind == trace.MemoryUpdated:
		if log.known[e.Record] && len(log.records) < int(m.limit()) {
			return object(e, "%s appends record %s to its log twice", m.Name(e.Node), e.Record)
		}
		log.known[e.Record] = true
		log.records = append(log.records, e.Record)
	case e.Kind == trace.EnvelopeSent && e.Type == "SYNC_GRAPH_REQUEST":
		at := m.cursors[[2]sim.NodeID{e.Node, e.Destination}]
		if said := textOf[syncText](m.replay, e); said != nil && (said.Log != at.log || said.Position != at.next || said.End != uint64(len(log.records))) {
			return object(e, "%s asks %s for log %d from position %d, reporting %d local records; expected: log %d, position %d, %d records", m.Name(e.Node), m.Name(e.Destination), said.Log, said.Position, said.End, at.log, at.next, len(log.records))
		}
	case e.Kind == trace.EnvelopeDelivered:
		return m.gets(e, log)
	}
	return nil
}

func (m *recordsModel) limit() uint64 {
	if m.Scenario.Memory == nil {
		return 65536
	}
	return uint64(m.Scenario.Memory.Limit)
}

func (m *recordsModel) gets(e *trace.Event, log *nodeLog) *finding {
	switch e.Type {
	case "PUSH_REFLECTION":
		return m.learns(e, log, e.ID.String())
	case "SYNC_GRAPH_REQUEST":
		if said := textOf[syncText](m.replay, e); said != nil {
			return m.answers(e, log, said)
		}
	case "SYNC_GRAPH_CHUNK":
		said := textOf[syncText](m.replay, e)
		if said == nil {
			return nil
		}
		for _, id := range said.Chunk {
			if o := m.learns(e, log, id); o != nil {
				return o
			}
		}
		return m.goesOn(e, said)
	}
	return nil
}

// learns checks that a node appends a new record to its log.
func (m *recordsModel) learns(e *trace.Event, log *nodeLog, id string) *finding {
	if log.known[id] {
		return nil
	}
	for effect := range m.CausedBy(e) {
		if effect.Kind == trace.MemoryUpdated && effect.Record == id {
			return nil
		}
	}
	return object(e, "%s receives the new record %s, but does not store it", m.Name(e.Node), id)
}

// answers checks the records in the response to a sync request.
func (m *recordsModel) answers(e *trace.Event, log *nodeLog, asked *syncText) *finding {
	answers := m.Replies(e, e.Origin, "SYNC_GRAPH_CHUNK")
	if len(answers) != 1 {
		return object(e, "%s answers the sync request from %s %d times", m.Name(e.Node), m.Name(e.Origin), len(answers))
	}
	said := textOf[syncText](m.replay, answers[0])
	if said == nil {
		return nil
	}
	chunk := uint64(32)
	if m.Scenario.Memory != nil {
		chunk = uint64(m.Scenario.Memory.ChunkSize)
	}
	since, end := asked.Position, uint64(len(log.records))
	if asked.Log != log.id {
		since = 0
	}
	if kept := m.limit(); end > kept {
		since = max(since, end-kept)
	}
	since = min(since, end)
	want := log.records[since:min(end, since+min(chunk, max(asked.Limit, 1)))]
	if !slices.Equal(said.Chunk, want) || said.Log != log.id || said.End != end || said.Position != since {
		return object(answers[0], "%s sends %s %d records from %d to %d of log %d; expected: %d from %d to %d of log %d", m.Name(e.Node), m.Name(e.Origin), len(said.Chunk), said.Position, said.End, said.Log, len(want), since, end, log.id)
	}
	return nil
}

// goesOn checks that a node keeps requesting until it has a peer's whole log.
func (m *recordsModel) goesOn(e *trace.Event, said *syncText) *finding {
	pair := [2]sim.NodeID{e.Node, e.Origin}
	at := m.cursors[pair]
	if said.Log > at.log {
		at = cursor{log: said.Log}
	}
	if said.Log != at.log || said.Since != at.next {
		return nil // the response to an earlier request
	}
	at.next = said.Position + uint64(len(said.Chunk))
	m.cursors[pair] = at
	if want := at.next < said.End; want != (len(m.Replies(e, e.Origin, "SYNC_GRAPH_REQUEST")) > 0) {
		return object(e, "%s has read %d of %d records in the log of %s; requests more immediately: %v", m.Name(e.Node), at.next, said.End, m.Name(e.Origin), !want)
	}
	return nil
}
