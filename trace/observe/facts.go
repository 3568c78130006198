package observe

import "meshsim/trace"

// WithMetrics passes the metrics a fact that no event contains, after all events so far. f may run
// later, on another core, so it must not read the state of the run.
func (h *Recorder) WithMetrics(f func(*Metrics)) {
	if h.backlog != nil {
		h.backlog.call(func(later *Recorder) { later.WithMetrics(f) })
		return
	}
	f(h.observers.Metrics)
}

// Withdraw takes back the transmission of a packet that a link had queued, and dropped before
// its turn. bytes includes the header.
func (m *Metrics) Withdraw(messageType string, flow trace.Flow, bytes int64) {
	m.links.Transmissions--
	m.links.Bytes -= bytes
	if flow.Name == "" {
		m.control.Transmissions--
		m.control.Bytes -= bytes
		m.bytesByType[messageType] -= bytes
	}
}
