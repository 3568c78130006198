package rules

import (
	"cmp"
	"encoding/base64"
	"strings"

	"github.com/tidwall/gjson"

	"meshsim/sim"
	"meshsim/trace"
)

// interpret returns the built-in message that an external one stands for. An answer to the node's oldest
// own claim has no id. See docs/spec/protocols.md, "Wire format".
func (m *claimState) interpret(e *trace.Event, from sim.NodeID) *bodyText {
	text := gjson.Parse(m.PayloadOf(e).Text)
	if e.Type == "CLAIM_PENDING" {
		return &bodyText{ID: text.Get("id").Str}
	}
	member := func(path string) string { return text.Get("payload." + path).Str }
	fact := cmp.Or(member("claims.0"), member("conflicts.0"), member("query"), member("statement"))
	evidence, err := base64.StdEncoding.DecodeString(member("evidence.0"))
	said := &bodyText{
		ID: member("id"), Fact: fact, Query: fact, Holds: text.Get("payload.holds").Type != gjson.False, InReplyTo: member("in_reply_to"),
		citedSource: citedSource{Source: text.Get("source.uri").Str, Evidence: err == nil && len(evidence) > 0},
	}
	if said.ID != "" {
		return said
	}
	if c := m.oldestPoll(e, from, fact); c != nil {
		said.ID, said.Fact, said.InReplyTo = c.received.Claim, c.received.Statement, "LIP_FETCH"
		if e.Type == "LIP_CONFLICT" {
			said.Holds = !c.received.Holds
		}
	} else if e.Type == "LIP_ACCEPT" || e.Type == "LIP_REJECT" {
		said.InReplyTo = "LIP_EVIDENCE"
	} else {
		said.ID = strings.ToLower(text.Get("msg_id").Str)
	}
	return said
}

// oldestPoll returns the claim that a vote without an id is about, or nil. No event shows when a peer
// that knew nothing is due again.
func (m *claimState) oldestPoll(e *trace.Event, from sim.NodeID, fact string) *claim {
	for _, c := range m.node(e.Node).waiting {
		switch v := c.votes[from]; {
		case e.Type == "LIP_FETCH", e.Type == "LIP_ACCEPT", v == nil, m.isFact(fact) && fact != c.received.Statement:
		case !v.answered && !c.uncertain, !v.knows && m.guess(e.Node):
			return c
		}
	}
	return nil
}
