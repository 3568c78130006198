package explain

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
)

// linkLoads holds what each link carried, by sender and receiver.
type linkLoads map[[2]sim.NodeID]*linkLoad

type linkLoad struct {
	bytes          int64
	control        map[string]int64 // bytes by type of envelope
	hasTraffic     bool             // of the application
	droppedTraffic bool             // its queue had no room for some of that
}

func (l linkLoads) observe(e *trace.Event) {
	overflows := e.Kind == trace.EnvelopeDropped && e.Reason == trace.QueueFull
	if e.Kind != trace.EnvelopeTransmitted && !overflows {
		return
	}
	ends := [2]sim.NodeID{e.Node, e.Peer}
	load := l[ends]
	if load == nil {
		load = &linkLoad{control: map[string]int64{}}
		l[ends] = load
	}
	load.bytes += e.Size
	if e.Control {
		load.control[e.Type] += e.Size
	} else {
		load.hasTraffic = true
		load.droppedTraffic = load.droppedTraffic || overflows
	}
}

// controlLoad names the control traffic if a quarter of the missing messages are late or met a full queue, and
// it is most of the load on the congested links. For radios, see congestion.
func (q *failureExplainer) controlLoad(d *deliveries, lost, overdue []missing) {
	s := q.scenario()
	overflowed := where(lost, func(x missing) bool {
		return slices.ContainsFunc(x.receivers, func(to sim.NodeID) bool { return x.Cause(to).Reason() == trace.QueueFull })
	})
	heldUp := total(overflowed) + total(overdue)
	if s.Radio != nil || 4*heldUp < total(lost)+total(overdue) {
		return
	}
	var all, control int64
	byType := map[string]int64{}
	for ends, load := range d.loads {
		delayedTraffic := load.hasTraffic && d.world.WasFull(ends[0], ends[1])
		if !delayedTraffic && !load.droppedTraffic { // even one drop can fail an expectation
			continue
		}
		all += load.bytes
		for name, bytes := range load.control {
			control += bytes
			byType[name] += bytes
		}
	}
	if 2*control <= all {
		return
	}
	largest := slices.MaxFunc(slices.Sorted(maps.Keys(byType)), func(a, b string) int { return cmp.Compare(byType[a], byType[b]) })
	q.addAnswer("control traffic, mainly %s, is %s of the load on the congested links", largest, human.Percentage(float64(control)/float64(all)))
	if isOfTrust(largest) && !effective.Paces(s) {
		q.addAnswer(pacingAdvice)
	}
}
