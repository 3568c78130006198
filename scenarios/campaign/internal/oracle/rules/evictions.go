package rules

import (
	"cmp"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// waitingIntroductions holds the introductions that a node keeps from a peer that it doesn't trust yet.
type waitingIntroductions struct {
	events []*trace.Event // oldest first
	unsure bool           // the peer was trusted and demoted in one instant, so they may have been applied
}

// keeps checks that an introduction evicts the oldest one from the same peer if and only if there
// is no room and the oldest has not expired.
func (m *recommendationModel) keeps(e *trace.Event) *finding {
	from := [2]sim.NodeID{e.Node, e.Peer}
	w, want := m.waiting[from], false
	if m.levels[from] == trust.Trusted || w.unsure {
		return nil
	}
	w.events = append(w.events, e)
	room := int(cmp.Or(m.Scenario.Trust.IntroductionsMax, 1024))
	if len(w.events) > room {
		expires, known := m.expiry(w.events[0])
		want, w.unsure, w.events = e.T <= expires, !known, w.events[1:]
	}
	m.waiting[from] = w
	next := m.sameInstant(e)
	got := slices.ContainsFunc(next[:min(1, len(next))], func(f *trace.Event) bool {
		return f.Kind == trace.Evicted && f.Name == trace.EvictedIntroductions && f.Peer == e.Peer
	})
	if got != want && !w.unsure {
		return object(e, "%s evicts an introduction by %s: %v; expected: %v; the limit is %d", m.Name(e.Node), m.Name(e.Peer), got, want, room)
	}
	return nil
}
