package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// strike is a conflict that a node saw itself.
type strike struct {
	at       clock.Time
	delivery *trace.Event // of the false statement
}

// strike counts a conflict, and expects the Nth strike to block the peer.
func (m *trustModel) strike(p *trustPeer, conflict *trace.Event) {
	expire, delivery := m.rules.StrikeExpire, append(slices.Clone(conflict.Because), conflict.Cause)[0]
	if m.Steady(p.Node()) {
		p.strikes = slices.DeleteFunc(p.strikes, func(s strike) bool { return expire > 0 && m.Now().Sub(s.at) >= expire })
	}
	p.strikes = append(p.strikes, strike{m.Now(), &m.Events[max(delivery, 1)-1]})
	if len(p.strikes) < int(m.rules.Strikes) {
		return
	}
	if expire > 0 && !m.Steady(p.Node()) { // some may have expired by the node's own clock
		if s := m.next(); s != nil && s.trustMove == changeOf(p.id, trust.Conflict, "strikes") {
			m.record(p, m.consume().event)
		}
		return
	}
	var deliveries []*trace.Event
	for _, s := range p.strikes {
		deliveries = append(deliveries, s.delivery)
	}
	m.weigh(p, evidence{rule: "T20", kind: trust.Conflict, by: "strikes"}, deliveries...)
}

// awaitAge sets the timer for a young peer's votes to count.
func (m *trustModel) awaitAge(p *trustPeer) {
	due := max(p.since.T.Add(m.rules.MinAge), m.Now())
	if !m.Steady(p.Node()) { // a deadline that is due at once would bind even an unsteady node
		due = clock.Never
	}
	p.Expect(&p.ofAge, m.after(due, due, func() {
		m.n.inDoubt = m.n.inDoubt || m.ranking.Random() && len(m.agesDue()) > 0 && m.storesVotes()
		m.comesOfAge(p)
	}))
	m.timers++
	p.aging = m.timers
}

// comesOfAge has the same consequences as a gain of trust.
func (m *trustModel) comesOfAge(p *trustPeer) {
	if !p.young {
		return
	}
	p.young = false
	p.ofAge.Cancel()
	m.changed, m.aged = append(m.changed, trustChange{p, trust.Trusted}), p
	m.applyConsequences()
}

// agesDue returns the peers that may come of age now, in the order in which their timers were set.
func (m *trustModel) agesDue() (due []*trustPeer) {
	if m.rules.MinAge == 0 {
		return nil
	}
	for _, p := range m.n.ranked {
		if p.ofAge.Due() {
			due = append(due, p)
		}
	}
	slices.SortFunc(due, func(a, b *trustPeer) int { return a.aging - b.aging })
	return due
}

// storesVotes reports whether the current node has open polls or warnings that have yet to count.
func (m *trustModel) storesVotes() bool {
	return len(m.n.polls) > 0 || slices.ContainsFunc(m.n.ranked, func(p *trustPeer) bool {
		return slices.ContainsFunc(p.warnings, func(v *vote) bool { return !v.spent })
	})
}

// voteAge checks that no decision counts a voter that is younger than min_age. The quorum invariant
// checks that each voter is trusted. See docs/protocols.md, "Defences".
func voteAge(r *replay) *finding {
	if r.Scenario.Trust.MinAge == 0 {
		return nil
	}
	type voter struct {
		machine.State
		changed *trace.Event // the latest change of level; nil for an anchor that has always been trusted
	}
	voters := machine.NewTable[sim.NodeID, voter](r.Machine, "trust in", machine.UntilStateLost, nil)
	return r.followSteady(record.Kinds(trace.TrustUpdated, trace.ClaimResolved), func(e *trace.Event) *finding {
		for _, id := range e.Voices {
			if v := voters.At(e.Node, id); v.changed != nil && e.T.Sub(v.changed.T) < r.Scenario.Trust.MinAge {
				return v.Violation("T21", e, "%s counts the vote of %s, which it has trusted for only %v", r.Name(e.Node), r.Name(id), e.T.Sub(v.changed.T)).
					Given("trust.min_age").Since(v.changed)
			}
		}
		if e.Kind == trace.TrustUpdated {
			voters.At(e.Node, e.Peer).changed = e
		}
		return nil
	})
}
