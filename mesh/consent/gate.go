package consent

import (
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// Gate stands between a node's human and those who want something from them
// (docs/spec/protocols.md, "Consent"). It answers an HCP_HELLO or HCP_INTENT with an
// HCP_DECISION according to the human's state. A peer whose HCP_HELLO was accepted gets
// an HCP_CONTEXT, if consent is granted in full, and an HCP_STATE_UPDATE whenever that
// state changes.
//
// HCP_HELLO and HCP_INTENT come from applications, which submit them like any message.
// Their content is between the application and the human.
type Gate struct {
	// Stable keeps the human's state through crashes. If it is nil, that state is lost with the node's.
	Stable *mesh.StableStorage

	self       sim.NodeID
	human      mesh.HumanState
	requesters []requester // in the order of the node's ranking
}

// requester is a peer that wanted something from the human.
type requester struct {
	peer           sim.NodeID
	subscribed     bool             // gets state updates
	checkInPending bool             // was asked to check in first
	typ            string           // of its latest request
	id             trace.EnvelopeID // of that request's envelope
}

// New returns the protocol of one node. Until SetHuman says otherwise, its human is
// at ease and consents.
func New(self sim.NodeID) *Gate { return &Gate{self: self, human: mesh.CalmHuman} }

// Decisions of the gate.
const (
	decisionAccepted = "accepted"
	decisionRefused  = "refused"
	decisionDeferred = "deferred"
	decisionCheckIn  = "check_in"
)

// gateRule is one rule of the gate.
type gateRule struct {
	when func(h *mesh.HumanState, checkedIn bool) bool
	mesh.Decision
}

// Thresholds of the gate (docs/spec/protocols.md, "Consent").
const (
	pressureLimit = 80 // this much pressure or more defers requests
	clarityLimit  = 30 // so does this much clarity or less
)

// gateRules are the rules of docs/spec/protocols.md, "Consent"; the first one that matches
// decides.
var gateRules = [...]gateRule{
	{revoked, decision(decisionRefused, "consent is revoked", "ask for consent")},
	{underPressure, decision(decisionDeferred, "under pressure", "ask later", "leave a note")},
	{unclear, decision(decisionDeferred, "not clear enough to decide", "ask later", "leave a note")},
	{uneasy, decision(decisionCheckIn, "not at ease", "check in", "ask later")},
	{always, decision(decisionAccepted, "consent is given")},
}

func decision(outcome, rationale string, alternatives ...string) mesh.Decision {
	return mesh.Decision{Outcome: outcome, Rationale: rationale, Alternatives: alternatives}
}

func revoked(h *mesh.HumanState, _ bool) bool       { return h.Consent == mesh.ConsentRevoked }
func underPressure(h *mesh.HumanState, _ bool) bool { return h.Pressure >= pressureLimit }
func unclear(h *mesh.HumanState, _ bool) bool       { return h.Clarity <= clarityLimit }
func always(*mesh.HumanState, bool) bool            { return true }

func uneasy(h *mesh.HumanState, checkedIn bool) bool {
	return !checkedIn && (h.Affect == "anxious" || h.Affect == "tense")
}

// gate returns the rule that applies to a human now.
func gate(h *mesh.HumanState, checkedIn bool) *gateRule {
	return &gateRules[slices.IndexFunc(gateRules[:], func(r gateRule) bool { return r.when(h, checkedIn) })]
}

// Human returns the state of the node's human, which the router adds to its application's requests.
func (h *Gate) Human() mesh.HumanState { return h.human }

// Types implements mesh.Protocol.
func (h *Gate) Types() []string { return msgtype.Of(msgtype.HCP) }

// Tell implements mesh.Protocol.
func (h *Gate) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start && h.Stable != nil && h.Stable.Human != nil {
		h.setHuman(c, *h.Stable.Human)
	}
	if in.Kind == mesh.Do && in.Command.Kind == mesh.SetHuman {
		h.setHuman(c, in.Command.Human)
	}
}

// setHuman changes the human's state and updates subscribers. When consent is revoked,
// that update is their last.
func (h *Gate) setHuman(c *mesh.Context, human mesh.HumanState) {
	if h.human == human {
		return
	}
	h.human = human
	if h.Stable != nil {
		h.Stable.Human = &human
	}
	for i := range h.requesters {
		g := &h.requesters[i]
		if g.subscribed {
			g.subscribed = human.Consent != mesh.ConsentRevoked
			h.send(c, g.peer, mesh.HCPMessage{Type: mesh.TypeHCPStateUpdate})
		}
	}
}

// Take implements mesh.Protocol.
func (h *Gate) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	if e.Destination != h.self {
		return trace.UnknownType
	}
	switch e.Type {
	case mesh.TypeHCPHello, mesh.TypeHCPIntent:
		g := h.requester(c, e.Origin)
		g.typ, g.id = e.Type, e.ID
		h.decide(c, g, false)
	case mesh.TypeHCPFeedback:
		if g := h.requester(c, e.Origin); g.checkInPending {
			h.decide(c, g, true)
		}
	case mesh.TypeHCPDecision:
		if m, ok := e.Payload.(*mesh.HCPMessage); ok && m.Decision.Outcome == decisionCheckIn {
			h.send(c, e.Origin, mesh.HCPMessage{Type: mesh.TypeHCPFeedback, InReplyTo: m.InReplyTo})
		}
	}
	return trace.NoReason
}

// requester returns the state of a peer, creating it if needed.
func (h *Gate) requester(c *mesh.Context, peer sim.NodeID) *requester {
	ranking := c.Router().Ranking()
	i, found := slices.BinarySearchFunc(h.requesters, peer, func(g requester, id sim.NodeID) int { return ranking.Compare(g.peer, id) })
	if !found {
		h.requesters = slices.Insert(h.requesters, i, requester{peer: peer})
	}
	return &h.requesters[i]
}

// decide answers a peer's latest request by the rules of the gate.
func (h *Gate) decide(c *mesh.Context, g *requester, checkedIn bool) {
	r := gate(&h.human, checkedIn)
	g.checkInPending = r.Outcome == decisionCheckIn
	c.Tell(trace.Event{Kind: trace.ConsentDecided, Peer: g.peer, Payload: trace.Payload{
		ID: g.id, Type: g.typ, State: r.Outcome, Why: r.Rationale,
	}})
	h.send(c, g.peer, mesh.HCPMessage{Type: mesh.TypeHCPDecision, InReplyTo: g.id, Decision: &r.Decision})
	if g.typ == mesh.TypeHCPHello && r.Outcome == decisionAccepted {
		g.subscribed = true
		if h.human.Consent == mesh.ConsentGranted {
			h.send(c, g.peer, mesh.HCPMessage{Type: mesh.TypeHCPContext})
		}
	}
}

func (h *Gate) send(c *mesh.Context, peer sim.NodeID, m mesh.HCPMessage) {
	if c.Blocked(peer) {
		return
	}
	m.Human = h.human
	c.Send(m.Type, &m, peer)
}

// ReadOutside reads a message from a program, or one that was submitted as JSON. Only the decision
// of a gate has a meaning here; all else is between applications and humans.
func (h *Gate) ReadOutside(_ *mesh.Context, e *mesh.Envelope, p mesh.RawPayload) mesh.Payload {
	o := payload.ReadObject(p).Object("payload")
	accepted := &gateRules[len(gateRules)-1].Decision
	m := &mesh.HCPMessage{Type: e.Type, InReplyTo: o.Reference("in_reply_to"), Decision: accepted}
	for i := range gateRules {
		if gateRules[i].Outcome == o.Text("decision") {
			m.Decision = &gateRules[i].Decision
		}
	}
	return m
}
