package report

import (
	"slices"
	"time"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
	"meshsim/trace/observe"
)

// messages adds up application messages over time, by flow and by pair of nodes.
type messages struct {
	*delivery.Tracker[messageData]
	journeys *journeys
	axis     axis
	from, to time.Duration // the [measure] window
	nodes    *nodes

	flows map[string]*flow
	order []*flow // by first message
	pairs []reach // by sender, then receiver; nil if there are too many

	measured  tally
	latencies []observe.Histogram // by the step of sending
}

type message = delivery.Message[messageData]

type messageData struct {
	*flow
	journey
}

// flow is the messages of one traffic entry.
type flow struct {
	name     string
	due, got series
	measured tally
	inFlight []*message // at the end, oldest first
}

// tally counts the deliveries of measured messages.
type tally struct {
	counts  trace.ClassSummary
	latency observe.Histogram
}

func (t *tally) add(m *message) {
	t.counts.Expected += m.Expected
	t.counts.Delivered += m.Delivered
	t.counts.InFlight += m.InFlight()
	if m.Lost() > 0 {
		for receiver := range m.Missing() {
			t.counts.LostBy[m.Cause(receiver)]++
		}
	}
}

func (t *tally) summary() trace.ClassSummary {
	s := t.counts
	s.LatencyNS = t.latency.Summary()
	return s
}

// reach is how many messages one node sent to another, and how many arrived.
type reach struct{ due, got int32 }

// maxEnded is how many messages without a copy under way a page remembers.
const maxEnded = 1 << 14

func newMessages(a axis, mesh Mesh, n *nodes) *messages {
	m := &messages{axis: a, from: mesh.From, to: mesh.To, nodes: n, flows: map[string]*flow{}, latencies: make([]observe.Histogram, a.n)}
	m.journeys = newJourneys(mesh)
	hooks := delivery.Hooks[messageData]{OnSent: m.sent, OnDelivered: m.delivered, OnEvent: m.journeys.record, OnEnded: m.ended}
	m.Tracker = delivery.NewTracker(len(mesh.Names), maxEnded, hooks)
	if len(mesh.Names) <= mostMatrix {
		m.pairs = make([]reach, len(mesh.Names)*len(mesh.Names))
	}
	return m
}

// sent assigns a message to its traffic entry. All rows of flow files share one.
func (m *messages) sent(one *message, e *trace.Event) {
	if e.T > m.journeys.idleAt {
		m.journeys.sortOutIdle(m.measures)
	}
	m.journeys.sent(one, e)
	name := one.Flow.Name
	if one.Flow.IsRow {
		name = "flow file"
	}
	if m.flows[name] == nil {
		m.flows[name] = &flow{name: name, due: make(series, m.axis.n), got: make(series, m.axis.n)}
		m.order = append(m.order, m.flows[name])
	}
	one.Data.flow = m.flows[name]
	m.nodes.all[one.Origin].sent++
}

func (m *messages) delivered(one *message, e *trace.Event) {
	m.latencies[m.axis.at(one.Sent)].Add(int64(e.Latency))
	m.nodes.received(e.Node, one.Origin, m.axis.at(e.T))
	if m.measures(one) {
		m.measured.latency.Add(int64(e.Latency))
		one.Data.measured.latency.Add(int64(e.Latency))
	}
	if one.Data.latency = e.Latency; one.Delivered == one.Expected {
		m.journeys.arrived(one, m.measures(one))
	}
}

func (m *messages) ended(one *message) {
	m.journeys.ended(one, m.measures(one))
	m.plot(one, one.Expected, one.Delivered)
	if one.InFlight() > 0 {
		one.Data.inFlight = append(one.Data.inFlight, one)
	}
	if m.measures(one) {
		m.measured.add(one)
		one.Data.measured.add(one)
	}
}

// plot adds deliveries of a message to the timeline, and to the matrix if it is measured.
func (m *messages) plot(one *message, due, got int64) {
	step := m.axis.at(one.Sent)
	one.Data.due[step] += int32(due)
	one.Data.got[step] += int32(got)
	if m.pairs != nil && one.Destination != sim.Everyone && m.measures(one) {
		p := &m.pairs[int(one.Origin)*len(m.nodes.all)+int(one.Destination)]
		p.due += int32(due)
		p.got += int32(got)
	}
}

// omitUndecided takes the deliveries that are too recent to count out of the timeline and the matrix.
// The run reports only their number, so it takes the youngest of each flow.
func (r *Run) omitUndecided() {
	traffic := &r.Metrics.Traffic
	ofFlowFiles := traffic.Undecided // they have no summary of their own
	for _, f := range r.messages.order {
		ofFlowFiles -= traffic.Flows[f.name].Undecided
	}
	for _, f := range r.messages.order {
		left := ofFlowFiles
		if s, known := traffic.Flows[f.name]; known {
			left = s.Undecided
		}
		slowest := time.Duration(f.measured.summary().LatencyNS.Max)
		for _, one := range slices.Backward(f.inFlight) {
			isRecent := one.Stored() == 0 && r.reached()-time.Duration(one.Sent) <= slowest
			if r.messages.measures(one) {
				n := min(left, one.InFlight())
				r.messages.plot(one, -n, 0)
				left -= n
			} else if isRecent { // the run doesn't judge the messages of the drain
				r.messages.plot(one, -one.InFlight(), 0)
			}
		}
		f.inFlight = nil
	}
}

func (m *messages) measures(one *message) bool {
	return time.Duration(one.Sent) >= m.from && time.Duration(one.Sent) <= m.to
}

// traffic returns the numbers of all measured messages. Only the run knows which of those in
// flight are undecided, so the page uses its own counts only if it has nothing but a trace.
func (r *Run) traffic() trace.ClassSummary {
	if r.Metrics.Traffic.Sent > 0 {
		return r.Metrics.Traffic.ClassSummary
	}
	return r.messages.measured.summary()
}

// trafficOf is traffic for one flow.
func (r *Run) trafficOf(f *flow) trace.ClassSummary {
	if s, known := r.Metrics.Traffic.Flows[f.name]; known {
		return s
	}
	return f.measured.summary()
}

// decided returns the number of deliveries that count for the delivery ratio.
func decided(s trace.ClassSummary) int64 { return s.Expected - s.Undecided }
