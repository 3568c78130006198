package linkmodel

import (
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// linkChange is a fault that changes link settings.
type linkChange struct {
	links []topology.Ends
	set   schema.LinkValues
	clog  time.Duration
}

// planChanges prepares the faults that the model supports. It returns the changed links that it
// can't model: those for which the change involves a latency file, a queue policy, burst loss, fifo
// or zero_latency.
func (w *referenceLinks) planChanges() (unknown map[topology.Ends]bool) {
	w.changes, unknown = map[string]*linkChange{}, map[topology.Ends]bool{}
	for _, f := range w.Faults {
		if schema.ImpactOf(f.Kind) != schema.LinksChanged {
			continue
		}
		targets, err := w.Mesh.Targets(f.Kind)
		if err != nil {
			panic("linkmodel: a fault of a finished run is invalid: " + err.Error())
		}
		c, followed := &linkChange{links: targets.Links}, false
		switch k := f.Kind.(type) {
		case schema.Clog:
			c.clog, followed = k.Delay, true
		case schema.LinkChange:
			c.set = k.Set
			followed = k.Set.BurstLoss == nil && k.Set.FIFO == nil && k.Set.ZeroLatency == nil && (k.Set.Latency == nil || !fromFile(*k.Set.Latency))
		}
		w.changes[f.Name] = c
		for _, ends := range c.links {
			l, _ := w.Mesh.Find(ends.From, ends.To)
			unknown[ends] = unknown[ends] || !followed || fromFile(l.Latency) || l.QueuePolicy != "drop_tail"
		}
	}
	return unknown
}

func fromFile(l schema.Latency) bool {
	switch l.Kind.(type) {
	case schema.EmpiricalLatency, schema.ProfileLatency:
		return true
	}
	return false
}

// change applies the start or end of a fault. Delays add up. For other settings, the fault that
// started last wins. after holds the events that follow e.
func (w *referenceLinks) change(e *trace.Event, after []trace.Event) string {
	c := w.changes[e.Name]
	if c == nil {
		return ""
	}
	moved := map[uint64]*trace.Event{}
	for i := 0; i < len(after) && after[i].T == e.T && after[i].Kind != trace.FaultBegin && after[i].Kind != trace.FaultEnd; i++ {
		if r := &after[i]; r.Kind == trace.TransmissionRescheduled && w.links[topology.Ends{From: r.Node, To: r.Peer}] != nil {
			moved[r.Cause] = r
		}
	}
	for _, ends := range c.links {
		l := w.links[ends]
		if l == nil {
			continue
		}
		if l.active = slices.DeleteFunc(l.active, func(other *linkChange) bool { return other == c }); e.Kind == trace.FaultBegin {
			l.active = append(l.active, c)
		}
		l.Link, l.clog = l.base, 0
		for _, active := range l.active {
			l.clog += active.clog
			if active.set.Latency != nil { // the fault's own zero_latency decides the minimum
				l.ZeroLatency = false
			}
			for field, value := range reflect.ValueOf(active.set).Fields() {
				if !value.IsNil() {
					reflect.ValueOf(&l.Link).Elem().FieldByName(field.Name).Set(value.Elem())
				}
			}
		}
		l.transmitter.queue, l.rates = l.Queue, append(l.rates, rateStep{e.T, l.Bandwidth})
		if what := w.checkRescheduled(l, e.T, moved); what != "" {
			return what
		}
	}
	if len(moved) > 0 {
		return "a fault reschedules a packet that is fully transmitted or on another link"
	}
	return ""
}
