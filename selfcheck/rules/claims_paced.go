package rules

import (
	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// asMade returns how the trace shows that a node makes a claim.
func (m *claimsModel) asMade(message reaction) reaction {
	if !m.Paces() {
		return message
	}
	said := message.fields.(bodyText)
	return reaction{"request_queued", message.peer, bodyText{ID: said.ID, Fact: said.Fact}}
}

// queuesClaim checks a new claim that waits for its turn.
func (m *claimsModel) queuesClaim(e *trace.Event) *finding {
	o := m.own.At(e.Node, e.Claim)
	o.reaction = reaction{"request_queued", e.Peer, bodyText{ID: e.Claim, Fact: e.Statement}}
	o.open, o.keptUntil = true, clock.Never
	m.expectRetry(e, o, record.Window{Earliest: e.T, Latest: e.T})
	return m.makesClaim(e, o, o.reaction, e.Statement)
}

// settlesClaim checks the first message of a queued claim, which says what the node believes now.
func (m *claimsModel) settlesClaim(e *trace.Event, o *ownClaim, got reaction) *finding {
	queued, want := o.fields.(bodyText), reaction{}
	for _, source := range o.sources {
		want, _ = m.newClaim(e.Node, o.peer, queued.Fact, source)
		said := want.fields.(bodyText)
		said.ID = queued.ID
		if want.fields = said; want == got {
			break
		}
	}
	m.owe(&o.State, "C10", "traffic action", e, want)
	return m.perform("C10", e, got)
}

// checkPacedQuery checks the message of a question. Its round was checked when it was queued.
func (m *roundsModel) checkPacedQuery(e *trace.Event, c *claim, to sim.NodeID) *finding {
	want := bodyText{ID: c.received.Claim, Query: c.received.Statement, Holds: c.received.Holds}
	if !c.votes[to].queued || *m.lip(e) != want {
		return c.Violation("C4", e, "%s polls %s about the claim %s, but has queued no such question", m.Name(e.Node), m.Name(to), want.ID)
	}
	c.votes[to].queued = false
	return nil
}
