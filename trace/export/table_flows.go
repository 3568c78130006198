package export

import (
	"meshsim/clock"
	"meshsim/trace"
	"meshsim/trace/delivery"
	"meshsim/trace/observe"
)

var flowsTable = Table{
	Name: "flows", Doc: "the messages of a [[traffic]] entry, or of a row of its flow file", Columns: columns(flowColumns), open: openFlows,
}

var flowColumns = []column[flowRow]{
	{Column{"flow", Text, "name of the [[traffic]] entry, or zero-based row of its flow file"}, func(f *flowRow) cell { return text(f.flow.Name) }},
	{Column{"class", Text, "traffic class, if any"}, func(f *flowRow) cell { return text(f.class) }},
	{Column{"sent", Integer, "messages submitted; a broadcast counts once"}, func(f *flowRow) cell { return integer(f.sent) }},
	{Column{"delivered", Integer, "first arrivals at a receiver; latencies and hops cover only these"}, func(f *flowRow) cell { return integer(f.latency.Count) }},
	{Column{"lost", Integer, "expected deliveries that can no longer happen"}, func(f *flowRow) cell { return integer(f.lost) }},
	{Column{"bytes", Integer, "bytes submitted, without headers"}, func(f *flowRow) cell { return integer(f.bytes) }},
	{Column{"latency_min_ns", Integer, "minimum latency from submission to delivery, ns"}, func(f *flowRow) cell { return f.ofArrivals(f.latency.Min) }},
	{Column{"latency_mean_ns", Integer, "mean latency, ns, rounded down"}, func(f *flowRow) cell { return f.ofArrivals(f.latency.Mean) }},
	{Column{"latency_max_ns", Integer, "maximum latency, ns"}, func(f *flowRow) cell { return f.ofArrivals(f.latency.Max) }},
	{Column{"hops_max", Integer, "maximum hop count of a delivery"}, func(f *flowRow) cell { return f.ofArrivals(f.hops) }},
	{Column{"expected", Integer, "expected deliveries, one per message and receiver: delivered + lost + in_flight"}, func(f *flowRow) cell { return integer(f.latency.Count + f.lost + f.inFlight) }},
	{Column{"in_flight", Integer, "expected deliveries whose message was still in flight at the end"}, func(f *flowRow) cell { return integer(f.inFlight) }},
	{Column{"in_flight_since_ns", Integer, "submission time of the oldest message in flight, ns"}, func(f *flowRow) cell { return cell{integer: int64(f.oldest), null: f.inFlight == 0} }},
	{Column{"latency_p95_ns", Integer, "p95 latency, ns"}, func(f *flowRow) cell { return f.ofArrivals(f.latency.P95) }},
}

// flowRow adds up the messages of a flow.
type flowRow struct {
	flow                              trace.Flow
	class                             string
	sent, lost, inFlight, bytes, hops int64
	oldest                            clock.Time // submission of the oldest message in flight
	latency                           trace.LatencySummary

	// A histogram takes several kB, and a flow file can have a million rows. So latencies
	// wait in a list until there are many.
	waiting   []int64
	histogram *observe.Histogram
}

// ofArrivals returns v, or null if nothing arrived.
func (f *flowRow) ofArrivals(v int64) cell { return cell{integer: v, null: f.latency.Count == 0} }

func (f *flowRow) arrive(m *flowMessage, a receipt) {
	f.hops = max(f.hops, a.hops)
	if f.waiting = append(f.waiting, max(int64(a.at.Sub(m.Sent)), 0)); len(f.waiting) == 1<<10 {
		f.flush()
	}
}

// flush moves the waiting latencies to the histogram.
func (f *flowRow) flush() {
	if f.histogram == nil {
		f.histogram = new(observe.Histogram)
	}
	for _, ns := range f.waiting {
		f.histogram.Add(ns)
	}
	f.waiting = f.waiting[:0]
}

type flowMessage = delivery.Message[flowShare]

// flowShare links a message to its row.
type flowShare struct {
	row   *flowRow  // nil until one of the message's events is in the cut
	early []receipt // arrivals before that
}

// flows adds up messages by flow. Rows are in the order of the flows' first messages.
type flows struct {
	messageRows[flowShare]
	run     *Run
	classes map[trace.Flow]string
	byFlow  map[trace.Flow]*flowRow
	order   []*flowRow
	out     rowWriter
}

func openFlows(r *Run, out rowWriter) rows {
	t := &flows{run: r, classes: r.classes(), byFlow: map[trace.Flow]*flowRow{}, out: out}
	t.messageRows = trackMessages(r, delivery.Hooks[flowShare]{OnDelivered: t.delivered, OnEvent: t.choose, OnEnded: t.ended})
	return t
}

func (t *flows) delivered(m *flowMessage, e *trace.Event) {
	if m.Data.row == nil {
		m.Data.early = append(m.Data.early, receiptOf(e))
		return
	}
	m.Data.row.arrive(m, receiptOf(e))
}

// choose adds a message to its row at its first event in the cut.
func (t *flows) choose(m *flowMessage, e *trace.Event) {
	if m.Data.row != nil || !t.run.chosen.has(e) {
		return
	}
	f := t.byFlow[m.Flow]
	if f == nil {
		f = &flowRow{flow: m.Flow, class: t.classes[m.Flow], oldest: clock.Never}
		t.byFlow[m.Flow] = f
		t.order = append(t.order, f)
	}
	f.sent++
	f.bytes += m.Size
	for _, a := range m.Data.early {
		f.arrive(m, a)
	}
	m.Data = flowShare{row: f}
	if !t.run.measured(m.Sent) {
		t.run.note("the rows include messages outside the [measure] window, which the run's metrics exclude; see the column measured in --table deliveries")
	}
}

func (t *flows) ended(m *flowMessage) {
	f := m.Data.row
	if f == nil {
		return
	}
	f.lost += m.Lost()
	if m.InFlight() > 0 {
		f.inFlight += m.InFlight()
		f.oldest = min(f.oldest, m.Sent)
		t.run.note("some messages were still in flight at the end (column in_flight); the latencies cover only delivered messages")
	}
}

func (t *flows) finish() {
	t.Finish()
	for _, f := range t.order {
		f.flush()
		f.latency, f.histogram = f.histogram.Summary(), nil
		writeRow(t.out, flowColumns, f)
	}
}
