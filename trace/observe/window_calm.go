package observe

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Age alone can't tell a message that a session is retransmitting from one that waits for an outage
// to end. A window therefore excuses many slow messages only while there is no sign of an outage.

// LinkOutages tells when links are interrupted although no event says so. Both times are inclusive.
type LinkOutages interface {
	OnLink(from, to sim.NodeID, start, end clock.Time) bool
	OnAnyLink(start, end clock.Time) bool
}

// disturbances follows the events that may cause an outage.
type disturbances struct {
	activeFaults int
	latest       clock.Time // when a fault last began, or a link went down
	latestDrop   clock.Time // when an adversary last dropped a measured message
}

func (d *disturbances) onEvent(e *trace.Event) {
	switch e.Kind {
	case trace.FaultBegin:
		d.activeFaults++
		d.latest = e.T
	case trace.FaultEnd:
		d.activeFaults--
	case trace.LinkDown:
		d.latest = e.T
	case trace.EnvelopeDropped:
		if e.Reason == trace.Adversary {
			d.latestDrop = e.T
		}
	}
}

// isCalm reports whether nothing suggests that the slow messages of a window wait for an outage to end.
func (m *Metrics) isCalm(en *entry, w *window) bool {
	middle := max(0, m.now-clock.Time(w.length/2))
	interrupted := m.cfg.Outages != nil && m.cfg.Outages.OnAnyLink(middle, m.now)
	if interrupted || max(m.disturbances.latest, m.disturbances.latestDrop) > middle {
		return false
	}
	threatened := m.disturbances.activeFaults > 0 || len(m.cfg.Dishonest) > 0
	if m.ended { // no later window corrects this one, so sessions must be able to finish the work
		return !threatened && en.inSessions.total > 0
	}
	allRecent := en.moving.since(middle) == en.moving.total
	return !threatened || allRecent
}

// delayOf returns the delays from which an entry's grace time follows, in a window or, if w is nil,
// in the whole run. A window omits interrupted transmissions, or an outage would excuse itself.
func (m *Metrics) delayOf(en *entry, w *window) *pathDelay {
	if w != nil && m.cfg.Outages != nil {
		return &en.uninterrupted
	}
	return &en.pathDelay
}
