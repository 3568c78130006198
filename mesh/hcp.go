package mesh

import (
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

// HCP is the gate between a node's human and those who want something from them
// (docs/spec/protocols.md, "Consent"). It answers an HCP_HELLO or HCP_INTENT with an
// HCP_DECISION according to the human's state. A peer whose HCP_HELLO was accepted gets
// an HCP_CONTEXT, if consent is granted in full, and an HCP_STATE_UPDATE whenever that
// state changes.
//
// HCP_HELLO and HCP_INTENT come from applications, which submit them like any message.
// Their content is between the application and the human.
type HCP struct {
	// Stable keeps the human's state through crashes. If it is nil, that state is lost with the node's.
	Stable *StableStorage

	self       sim.NodeID
	human      HumanState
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

// NewHCP returns the protocol of one node. Until SetHuman says otherwise, its human is
// at ease and consents.
func NewHCP(self sim.NodeID) *HCP { return &HCP{self: self, human: calmHuman} }

// Decisions of the gate.
const (
	decisionAccepted = "accepted"
	decisionRefused  = "refused"
	decisionDeferred = "deferred"
	decisionCheckIn  = "check_in"
)

// gateRule is one rule of the gate. Rationale and alternatives are for the requester.
type gateRule struct {
	when         func(h *HumanState, checkedIn bool) bool
	decision     string
	rationale    string
	alternatives []string
}

// Thresholds of the gate (docs/spec/protocols.md, "Consent").
const (
	pressureLimit = 80 // this much pressure or more defers requests
	clarityLimit  = 30 // so does this much clarity or less
)

// gateRules are the rules of docs/spec/protocols.md, "Consent"; the first one that matches
// decides.
var gateRules = [...]gateRule{
	{revoked, decisionRefused, "consent is revoked", []string{"ask for consent"}},
	{underPressure, decisionDeferred, "under pressure", []string{"ask later", "leave a note"}},
	{unclear, decisionDeferred, "not clear enough to decide", []string{"ask later", "leave a note"}},
	{uneasy, decisionCheckIn, "not at ease", []string{"check in", "ask later"}},
	{always, decisionAccepted, "consent is given", nil},
}

func revoked(h *HumanState, _ bool) bool       { return h.Consent == consentRevoked }
func underPressure(h *HumanState, _ bool) bool { return h.Pressure >= pressureLimit }
func unclear(h *HumanState, _ bool) bool       { return h.Clarity <= clarityLimit }
func always(*HumanState, bool) bool            { return true }

func uneasy(h *HumanState, checkedIn bool) bool {
	return !checkedIn && (h.Affect == affectAnxious || h.Affect == affectTense)
}

// gate returns the rule that applies to a human now.
func gate(h *HumanState, checkedIn bool) *gateRule {
	return &gateRules[slices.IndexFunc(gateRules[:], func(r gateRule) bool { return r.when(h, checkedIn) })]
}

// Types implements Protocol.
func (h *HCP) Types() []string { return msgtype.Of(msgtype.HCP) }

// Tell implements Protocol.
func (h *HCP) Tell(c *Context, in *Input) {
	if in.Kind == Start && h.Stable != nil && h.Stable.Human != nil {
		h.setHuman(c, *h.Stable.Human)
	}
	if in.Kind == Do && in.Command.Kind == SetHuman {
		h.setHuman(c, in.Command.Human)
	}
}

// setHuman changes the human's state and updates subscribers. When consent is revoked,
// that update is their last.
func (h *HCP) setHuman(c *Context, human HumanState) {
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
			g.subscribed = human.Consent != consentRevoked
			h.send(c, g.peer, hcpMessage{typ: typeHCPStateUpdate})
		}
	}
}

// Take implements Protocol.
func (h *HCP) Take(c *Context, e *Envelope, _ sim.NodeID) trace.Reason {
	if e.Destination != h.self {
		return trace.UnknownType
	}
	switch e.Type {
	case typeHCPHello, typeHCPIntent:
		g := h.requester(c, e.Origin)
		g.typ, g.id = e.Type, e.ID
		h.decide(c, g, false)
	case typeHCPFeedback:
		if g := h.requester(c, e.Origin); g.checkInPending {
			h.decide(c, g, true)
		}
	case typeHCPDecision:
		if m, ok := e.Payload.(*hcpMessage); ok && m.rule.decision == decisionCheckIn {
			h.send(c, e.Origin, hcpMessage{typ: typeHCPFeedback, inReplyTo: m.inReplyTo})
		}
	}
	return trace.NoReason
}

// requester returns the state of a peer, creating it if needed.
func (h *HCP) requester(c *Context, peer sim.NodeID) *requester {
	i, found := slices.BinarySearchFunc(h.requesters, peer, func(g requester, id sim.NodeID) int { return c.router.ranking.Compare(g.peer, id) })
	if !found {
		h.requesters = slices.Insert(h.requesters, i, requester{peer: peer})
	}
	return &h.requesters[i]
}

// decide answers a peer's latest request by the rules of the gate.
func (h *HCP) decide(c *Context, g *requester, checkedIn bool) {
	r := gate(&h.human, checkedIn)
	g.checkInPending = r.decision == decisionCheckIn
	c.Tell(trace.Event{Kind: trace.ConsentDecided, Peer: g.peer, Payload: trace.Payload{
		ID: g.id, Type: g.typ, State: r.decision, Why: r.rationale,
	}})
	h.send(c, g.peer, hcpMessage{typ: typeHCPDecision, inReplyTo: g.id, rule: r})
	if g.typ == typeHCPHello && r.decision == decisionAccepted {
		g.subscribed = true
		if h.human.Consent == consentGranted {
			h.send(c, g.peer, hcpMessage{typ: typeHCPContext})
		}
	}
}

func (h *HCP) send(c *Context, peer sim.NodeID, m hcpMessage) {
	if c.Blocked(peer) {
		return
	}
	m.human = h.human
	c.Send(m.typ, &m, peer)
}
