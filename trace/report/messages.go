package report

import (
	"time"

	"meshsim/internal/results/delivery"
	"meshsim/sim"
	"meshsim/trace"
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
	latencies []trace.Histogram // by the step of sending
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
}

// tally counts the deliveries of measured messages.
type tally struct {
	counts  trace.ClassSummary
	latency trace.Histogram
}

func (t *tally) add(m *message) {
	t.counts.Expected += m.Expected
	t.counts.Delivered += m.Delivered
	t.counts.InFlight += m.InFlight()
	if m.Lost() > 0 {
		for receiver := range m.Missing() {
			t.counts.CountLost(m.Cause(receiver), 1)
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
	m := &messages{axis: a, from: mesh.From, to: mesh.To, nodes: n, flows: map[string]*flow{}, latencies: make([]trace.Histogram, a.n)}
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
	step := m.axis.at(one.Sent)
	one.Data.due[step] += int32(one.Expected)
	one.Data.got[step] += int32(one.Delivered)
	if m.pairs != nil && one.Destination != sim.Everyone {
		p := &m.pairs[int(one.Origin)*len(m.nodes.all)+int(one.Destination)]
		p.due++
		p.got += int32(one.Delivered)
	}
	if m.measures(one) {
		m.measured.add(one)
		one.Data.measured.add(one)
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
