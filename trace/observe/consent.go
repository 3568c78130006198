package observe

import "meshsim/trace"

func (m *Metrics) onConsent(e *trace.Event) {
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
