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

// climate says how much suggests that the slow messages of a window wait for an outage to end.
type climate int

const (
	calm       climate = iota
	threatened         // a fault is active, or there are adversaries
	disturbed          // an outage may have begun in the newer half of the window
)

func (m *Metrics) climate(w *window) climate {
	middle := w.middle(m.now)
	interrupted := m.cfg.Outages != nil && m.cfg.Outages.OnAnyLink(middle, m.now)
	switch {
	case interrupted || max(m.disturbances.latest, m.disturbances.latestDrop) > middle:
		return disturbed
	case m.disturbances.activeFaults > 0 || len(m.cfg.Dishonest) > 0:
		return threatened
	}
	return calm
}

// isCalm reports whether nothing suggests that the slow messages of an entry wait for an outage to end.
func (m *Metrics) isCalm(en *entry, w *window) bool {
	climate := m.climate(w)
	if m.ended { // no later window corrects this one, so sessions must be able to finish the work
		return climate == calm && en.inSessions.total > 0
	}
	allRecent := en.moving.oldest() >= w.middle(m.now)
	return climate == calm || climate == threatened && allRecent
}

// delayOf returns the delays from which an entry's grace time follows, in a window or, if w is nil,
// in the whole run. A window omits interrupted transmissions, or an outage would excuse itself.
func (m *Metrics) delayOf(en *entry, w *window) *pathDelay {
	if w != nil && m.cfg.Outages != nil {
		return &en.uninterrupted
	}
	return &en.pathDelay
}
