package export

import (
	"meshsim/clock"
	"meshsim/trace"
	"meshsim/trace/delivery"
	"meshsim/trace/observe"
)

var secondsTable = Table{
	Name: "seconds", Doc: "a second of virtual time with at least one event", Columns: columns(secondColumns),
	open: func(r *Run, out rowWriter) rows {
		return &seconds{cut: r.chosen, out: out, plans: newPlans(countInSecond)}
	},
}

var secondColumns = []column[secondRow]{
	{Column{"t_ns", Integer, "virtual time at the start of the second, ns"}, func(s *secondRow) cell { return integer(s.number * int64(clock.Second)) }},
	{Column{"events", Integer, "number of events"}, func(s *secondRow) cell { return integer(s.events) }},
	{Column{"sent", Integer, "application messages submitted"}, func(s *secondRow) cell { return integer(s.sent) }},
	{Column{"delivered", Integer, "application messages delivered, counting each packet"}, func(s *secondRow) cell { return integer(s.latency.Count) }},
	{Column{"latency_mean_ns", Integer, "mean latency of these deliveries, ns, rounded down"}, func(s *secondRow) cell { return meanOf(&s.latency) }},
	{Column{"latency_max_ns", Integer, "maximum latency of these deliveries, ns"}, func(s *secondRow) cell { return maxOf(&s.latency) }},
	{Column{"transmissions", Integer, "packets accepted by links, and not dropped before their transmission began"},
		func(s *secondRow) cell { return integer(s.transmissions) }},
	{Column{"bytes", Integer, "bytes transmitted, without headers"}, func(s *secondRow) cell { return integer(s.bytes) }},
	{Column{"control_bytes", Integer, "the part of bytes that is control traffic"}, func(s *secondRow) cell { return integer(s.control) }},
	{Column{"dropped", Integer, "packets dropped"}, func(s *secondRow) cell { return integer(s.dropped) }},
	{Column{"routes", Integer, "route changes"}, func(s *secondRow) cell { return integer(s.routes) }},
	{Column{"trust", Integer, "trust level changes"}, func(s *secondRow) cell { return integer(s.trust) }},
}

// secondRow adds up the events of a second.
type secondRow struct {
	number                                                int64
	events, sent                                          int64
	latency                                               delivery.Durations
	transmissions, bytes, control, dropped, routes, trust int64

	open int // transmissions that are not counted yet
}

// acceptedPacket is a packet that a link accepted in some second.
type acceptedPacket struct {
	second  *secondRow
	control bool
}

func countInSecond(p *plan[acceptedPacket]) {
	s := p.of.second
	if s.open--; p.withdrawn {
		return
	}
	s.transmissions++
	if s.bytes += p.size; p.of.control {
		s.control += p.size
	}
}

// seconds adds up events by second, which come in order.
type seconds struct {
	rows []*secondRow // that are not written yet
	cut  *chosen
	out  rowWriter

	drops observe.DropFilter
	plans *plans[acceptedPacket]
}

func (t *seconds) Emit(e *trace.Event) {
	if t.plans.observe(e); !t.cut.has(e) {
		return
	}
	if number := int64(e.T) / int64(clock.Second); len(t.rows) == 0 || number != t.rows[len(t.rows)-1].number {
		t.writeComplete()
		t.rows = append(t.rows, &secondRow{number: number})
	}
	s := t.rows[len(t.rows)-1]
	if !e.Kind.IsAnnotation() {
		s.events++
	}
	switch {
	case submits(e):
		s.sent++
	case delivers(e):
		s.latency.Add(e.Latency)
	}
	switch e.Kind {
	case trace.EnvelopeTransmitted:
		if e.Copy == 0 {
			s.open++
			t.plans.add(e, acceptedPacket{s, e.Flow.Name == ""})
		}
	case trace.EnvelopeDropped, trace.EnvelopeSuppressed:
		if t.drops.Counts(e) {
			s.dropped++
		}
	case trace.RouteChanged:
		s.routes++
	case trace.TrustUpdated:
		s.trust++
	}
}

// writeComplete writes the rows up to the first with a transmission that may still change.
func (t *seconds) writeComplete() {
	for ; len(t.rows) > 0 && t.rows[0].open == 0; t.rows = t.rows[1:] {
		if t.rows[0].events > 0 {
			writeRow(t.out, secondColumns, t.rows[0])
		}
	}
}

func (t *seconds) finish() {
	t.plans.settle(clock.Never)
	t.writeComplete()
}
