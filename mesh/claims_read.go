package mesh

import (
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// ReadOutside implements outsideReader. Of several claims in a message, the first counts.
// LIP has no name for the claim that is meant, so without our own members it is found by
// what this node asked or claimed last.
func (l *Claims) ReadOutside(_ *Context, e *Envelope, p RawPayload) Payload {
	o := payload.ReadObject(p)
	if e.Type == typeClaimPending {
		return &lipMessage{lipExchange: lipClaimPending, claim: o.Text("id")}
	}
	body, source := o.Object("payload"), o.Object("source")
	at, dated := parseInstant(source.Text("retrieved_at"), l.Codec.epoch)
	id, hasID := payload.ParseUUID(o.Text("msg_id"))
	if o.Text("lip") != lipVersion || !dated || !hasID {
		return nil
	}
	m := &lipMessage{
		lipExchange: lipExchange{o.Text("type"), body.Text("in_reply_to")}, claim: body.Text("id"), reason: body.Text("reason"),
		statement: statement{l.Facts.find(statedIn(body)), body.Flag("holds", true)}, strange: statedIn(body),
		cited: citation{uri: source.Text("uri"), tier: tierOf(source.Text("trust_tier")), retrieved: at},
	}
	if evidence := body.Texts("evidence"); len(evidence) > 0 {
		m.cited.evidence = payload.FromBase64(evidence[0])
	}
	if m.claim == "" {
		l.findClaim(e.Origin, m)
	}
	if m.claim == "" {
		m.claim = id.String()
	}
	return m
}

// statedIn returns the statement in the payload of a LIP message.
func statedIn(body payload.Object) string {
	for _, key := range []string{"claims", "conflicts"} {
		if all := body.Texts(key); len(all) > 0 {
			return all[0]
		}
	}
	if query := body.Text("query"); query != "" {
		return query
	}
	return body.Text("statement")
}

func tierOf(name string) Tier {
	for tier, known := range tierNames {
		if known == name {
			return Tier(tier)
		}
	}
	return TierUnknown
}

// findClaim completes an answer that does not say what it answers: the peer was asked
// about a claim, or this node made one.
func (l *Claims) findClaim(peer sim.NodeID, m *lipMessage) {
	for _, cl := range l.waiting {
		i, asked := cl.voteIndex(peer)
		if !asked || cl.votes[i].answered || m.fact >= 0 && m.fact != cl.fact {
			continue
		}
		switch m.typ {
		case typeLIPEvidence:
			m.inReplyTo = typeLIPFetch
		case typeLIPConflict:
			m.inReplyTo, m.holds = typeLIPFetch, !cl.holds
		case typeLIPReject:
			m.inReplyTo = typeLIPFetch
		default:
			continue
		}
		m.claim, m.fact = cl.id, cl.fact
		return
	}
	if m.typ != typeLIPAccept && m.typ != typeLIPReject {
		return
	}
	m.inReplyTo = typeLIPEvidence
	for _, o := range l.own {
		if o.to == peer {
			m.claim, m.fact = o.message.claim, o.message.fact
			return
		}
	}
}

// answerStranger answers a message about a statement that is no fact of the run: nothing
// is known of it.
func (l *Claims) answerStranger(c *Context, peer sim.NodeID, m *lipMessage) trace.Reason {
	if m.lipExchange == lipClaim || m.lipExchange == lipQuery {
		l.send(c, peer, lipMessage{lipExchange: lipExchange{typeLIPReject, m.typ}, reason: reasonUnknown, claim: m.claim, statement: m.statement, strange: m.strange})
	}
	return trace.NoReason
}
