package record

import (
	"runtime"
	"runtime/metrics"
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
	records []weak.Pointer[Run]
}

// New returns an empty record for a run of a scenario.
func New(s *schema.Scenario, m *scenarios.Mesh) *Run {
	r := takeReleased()
	r.Scenario, r.Mesh = s.WithDefaults(), m
	r.Original, r.Limit, r.SinceWarmUp = s, MaxEvents, [256]int64{}
	r.Index.reset()
	r.resetInputs()
	return r
}

// takeReleased returns a released record, or else a new one.
func takeReleased() *Run {
	released.Lock()
	defer released.Unlock()
	for last := len(released.records) - 1; last >= 0; last-- {
		r := released.records[last].Value()
		if released.records = released.records[:last]; r != nil {
			return r
		}
	}
	return new(Run)
}

// Release makes a record's memory available to a later run. Its events must not be used afterwards.
func (r *Run) Release() {
	clear(r.payloads)
	r.Events = r.Events[:0]
	*r = Run{
		Recording: r.Recording, Index: r.Index, inputs: r.inputs,
		payloads: r.payloads[:0], payloadByEnvelope: r.payloadByEnvelope[:0], keys: r.keys[:0], buffer: r.buffer,
		effects: effects{r.effects.first[:0], r.effects.next[:0]},
	}
	released.Lock()
	defer released.Unlock()
	released.records = append(released.records, weak.Make(r))
}

// grow makes room for more events, up to the limit. It grows in a few large steps, because each
// step copies all events and leaves the old array as garbage.
func (r *Run) grow() {
	const factor = 6
	initial := max(MaxEvents/(factor*factor*factor)+1, r.Expected+r.Expected/2)
	room := min(max(factor*cap(r.Events), initial), r.Limit)
	r.Index.Briefs = slices.Grow(r.Index.Briefs, room-len(r.Events))
	r.Events = append(make([]trace.Event, 0, room), r.Events...)
}

// CollectGarbage runs the garbage collector early if the record is large. The runtime would wait until
// the heap has doubled, but most of the heap is records, which never become garbage.
func (r *Run) CollectGarbage() {
	if cap(r.Events) < MaxEvents/4 {
		return
	}
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	if live, used := heap[0].Value.Uint64(), heap[1].Value.Uint64(); used > live+live/8 {
		runtime.GC()
	}
}

// zeroed returns n zero values, reusing the memory of empty if it is large enough.
func zeroed[T any](empty []T, n int) []T {
	s := slices.Grow(empty, n)[:n]
	clear(s)
	return s
}
