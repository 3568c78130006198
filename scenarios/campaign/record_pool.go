package campaign

import (
	"slices"
	"sync"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace/analysis"
)

// released are records whose memory can be used again. Fresh memory for the events of a run costs
// more than the run.
var released = sync.Pool{New: func() any { return new(record) }}

func newRecord(s *scenarios.Scenario, m *scenarios.Mesh) *record {
	r := released.Get().(*record)
	r.scenario, r.mesh = (*scenarios.Scenario)((*schema.Scenario)(s).WithDefaults()), m
	return r
}

// release gives the memory of a record to a later run. Its events must not be used any more.
func (r *record) release() {
	clear(r.payloads)
	*r = record{
		Recording: analysis.Recording{Events: r.Events[:0]},
		payloads:  r.payloads[:0], said: r.said[:0], payloadByEnvelope: r.payloadByEnvelope, buffer: r.buffer,
		eventIndex: r.eventIndex, effects: effects{r.effects.first[:0], r.effects.next[:0]},
	}
	released.Put(r)
}

// zeroed returns n zero values, in the memory of an empty slice if that has room.
func zeroed[T any](empty []T, n int) []T {
	s := slices.Grow(empty, n)[:n]
	clear(s)
	return s
}
