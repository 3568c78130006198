package oracle

import (
	"slices"
	"sync"
	"weak"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// released are records whose memory can be used again. Fresh memory for the events of a run costs
// more than the run. A sync.Pool would keep a record for each processor that a worker has run on,
// and each of them would grow to the size of the largest run.
var released struct {
	sync.Mutex
	records []weak.Pointer[record]
}

func newRecord(s *scenarios.Scenario, m *scenarios.Mesh) *record {
	r := takeReleased()
	r.scenario, r.mesh = (*scenarios.Scenario)((*schema.Scenario)(s).WithDefaults()), m
	r.index.reset()
	return r
}

// takeReleased returns a released record, or else a new one.
func takeReleased() *record {
	released.Lock()
	defer released.Unlock()
	for last := len(released.records) - 1; last >= 0; last-- {
		r := released.records[last].Value()
		if released.records = released.records[:last]; r != nil {
			return r
		}
	}
	return new(record)
}

// release gives the memory of a record to a later run. Its events must not be used any more.
func (r *record) release() {
	clear(r.payloads)
	r.Events = r.Events[:0]
	*r = record{
		Recording: r.Recording, index: r.index,
		payloads: r.payloads[:0], payloadByEnvelope: r.payloadByEnvelope[:0], buffer: r.buffer,
		effects: effects{r.effects.first[:0], r.effects.next[:0]},
	}
	released.Lock()
	defer released.Unlock()
	released.records = append(released.records, weak.Make(r))
}

// grow makes room for more events, in a few large steps of which the last ends at maxEvents:
// each copies all events so far, and leaves their memory behind.
func (r *record) grow() {
	room := min(max(4*cap(r.Events), maxEvents>>6+1), maxEvents)
	r.Events = append(make([]trace.Event, 0, room), r.Events...)
}

// zeroed returns n zero values, in the memory of an empty slice if that has room.
func zeroed[T any](empty []T, n int) []T {
	s := slices.Grow(empty, n)[:n]
	clear(s)
	return s
}
