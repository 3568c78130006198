package oracle

import (
	"slices"
	"sync"
	"weak"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// released holds records whose memory can be reused. Allocating memory for a run's events costs
// more than the run itself. A sync.Pool would keep one record for each processor that a worker has
// run on, and each would grow to the size of the largest run.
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

// release makes a record's memory available to a later run. Its events must not be used afterwards.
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

// grow makes room for more events, up to maxEvents. It grows in a few large steps, because each
// step copies all events and leaves the old array as garbage.
func (r *record) grow() {
	room := min(max(4*cap(r.Events), maxEvents>>6+1), maxEvents)
	r.Events = append(make([]trace.Event, 0, room), r.Events...)
}

// zeroed returns n zero values, reusing the memory of empty if it is large enough.
func zeroed[T any](empty []T, n int) []T {
	s := slices.Grow(empty, n)[:n]
	clear(s)
	return s
}
