package trace

// ConsentSummary counts the decisions on requests to the nodes' humans, after the warm-up.
type ConsentSummary struct {
	Accepted int64 `json:"accepted"`
	Refused  int64 `json:"refused"`
	Deferred int64 `json:"deferred"`
	CheckIn  int64 `json:"check_in"`
}

func (m *Metrics) onConsent(e *Event) {
	if e.T < m.cfg.From {
		return
	}
	m.protocolEvents++
	switch e.State {
	case "accepted":
		m.consent.Accepted++
	case "refused":
		m.consent.Refused++
	case "deferred":
		m.consent.Deferred++
	case "check_in":
		m.consent.CheckIn++
	}
}
