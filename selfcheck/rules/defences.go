package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// strike is a conflict that a node saw itself.
type strike struct {
	at       clock.Time   // by the node's clock
	delivery *trace.Event // of the false statement
}

// strike counts a conflict, and expects the Nth strike to block the peer.
func (m *trustModel) strike(p *trustPeer, delivery *trace.Event) {
	expire := m.rules.StrikeExpire
	p.strikes = slices.DeleteFunc(p.strikes, func(s strike) bool { return expire > 0 && m.localNow().Sub(s.at) >= expire })
	p.strikes = append(p.strikes, strike{m.localNow(), delivery})
	if len(p.strikes) < int(m.rules.Strikes) {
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
	p.ofAge = m.setTimer(ageTimer, p.ofAgeLocal, func() { m.comesOfAge(p) })
}

// comesOfAge has the same consequences as a gain of trust.
func (m *trustModel) comesOfAge(p *trustPeer) {
	p.young = false
	m.changed, m.aged = append(m.changed, trustChange{p, trust.Trusted}), p
	m.applyConsequences()
}

// voteAge checks that no decision counts a voter that is younger than min_age. The quorum invariant
// checks that each voter is trusted. See docs/spec/protocols.md, "Defences".
func voteAge(r *replay) *finding {
	if r.Scenario.Trust.MinAge == 0 {
		return nil
	}
	type voter struct {
		machine.State
		changed *trace.Event // the latest change of level; nil for an anchor that has always been trusted
		ofAge   clock.Time   // the earliest time at which its votes can count
	}
	voters := machine.NewTable[sim.NodeID, voter](r.Machine, "trust in", machine.UntilStateLost, nil)
	return r.followHonest(record.Kinds(trace.TrustUpdated, trace.ClaimResolved, trace.NodeUp), func(e *trace.Event) *finding {
		if e.Kind == trace.NodeUp && r.HandledIn(e) != nil { // the node sets its timers again, perhaps by a clock that has jumped
			start := r.HandledIn(e)
			for _, v := range voters.Of(e.Node) {
				if v.changed != nil {
					v.ofAge = min(v.ofAge, r.ClockIn(e.Node, start).Reaches(start.T, r.LocalTime(v.changed).Add(r.Scenario.Trust.MinAge)))
				}
			}
		}
		for _, id := range e.Voices {
			if v := voters.At(e.Node, id); e.T < v.ofAge {
				return v.Violation("T21", e, "%s counts the vote of %s, which it has trusted for only %v", r.Name(e.Node), r.Name(id), e.T.Sub(v.changed.T)).
					Given("trust.min_age").Since(v.changed)
			}
		}
		if e.Kind == trace.TrustUpdated {
			v := voters.At(e.Node, e.Peer)
			v.changed, v.ofAge = e, r.Clock(e.Node, e).After(e.T, r.Scenario.Trust.MinAge)
		}
		return nil
	})
}
