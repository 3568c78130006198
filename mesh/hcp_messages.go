package mesh

import (
	"meshsim/mesh/internal/payload"
	"meshsim/trace"
)

// hcpVersion is the version of HCP messages, in their field "hcp".
const hcpVersion = "1.0"

// Types of HCP messages, which are also the types of their envelopes.
const (
	TypeHCPHello       = "HCP_HELLO"
	TypeHCPIntent      = "HCP_INTENT"
	TypeHCPContext     = "HCP_CONTEXT"
	TypeHCPDecision    = "HCP_DECISION"
	TypeHCPFeedback    = "HCP_FEEDBACK"
	TypeHCPStateUpdate = "HCP_STATE_UPDATE"
)

// hcpPrefix begins the names of all HCP messages.
const hcpPrefix = "HCP_"

// HCPMessage is an HCP message, the payload of an envelope:
//
//	{"hcp":"1.0","msg_id":"…","payload":{"alternatives":["ask later"],"decision":"deferred","in_reply_to":"…","rationale":"…"},
//	"receiver":{…},"sender":{…},"state":{"human":{"affect":"calm",…}},"timestamp":"…","type":"HCP_DECISION"}
type HCPMessage struct {
	seal
	messageHead
	Type      string
	InReplyTo trace.EnvelopeID // HCP_DECISION, HCP_FEEDBACK: envelope of the request
	Decision  *Decision        // HCP_DECISION
	Human     HumanState       // of the sender
	content   RawPayload       // HCP_HELLO, HCP_INTENT: what the application says; nil: the usual
}

// Decision is the answer to a request. Rationale and Alternatives are for the requester.
type Decision struct {
	Outcome      string
	Rationale    string
	Alternatives []string
}

// humanGate is the protocol that answers for the node's human; see package consent.
type humanGate interface {
	Protocol
	Human() HumanState
}

// setHead implements headedPayload.
func (m *HCPMessage) setHead(h messageHead, buf []byte) []byte {
	m.messageHead = h
	return payload.Finish(m, buf)
}

// AppendJSON implements Payload.
func (m *HCPMessage) AppendJSON(b []byte) []byte {
	b = append(b, `{"hcp":"`+hcpVersion+`",`...)
	b = m.appendID(b)
	b = append(b, `,"payload":`...)
	b = m.appendPayload(b)
	b = append(b, ',')
	b = m.appendEnds(b)
	b = append(b, `,"state":{"human":`...)
	b = m.Human.appendShared(b, true)
	b = append(b, `},`...)
	b = m.appendTimestamp(b)
	b = append(b, `,"type":`...)
	b = trace.AppendJSONString(b, m.Type)
	return append(b, '}')
}

func (m *HCPMessage) appendPayload(b []byte) []byte {
	switch m.Type {
	case TypeHCPDecision:
		b = append(b, `{"alternatives":`...)
		b = appendStrings(b, m.Decision.Alternatives)
		b = append(b, `,"decision":`...)
		b = trace.AppendJSONString(b, m.Decision.Outcome)
		b = append(b, `,"in_reply_to":`...)
		b = appendUUID(b, m.InReplyTo)
		b = append(b, `,"rationale":`...)
		b = trace.AppendJSONString(b, m.Decision.Rationale)
		return append(b, '}')
	case TypeHCPFeedback:
		b = append(b, `{"feedback":"go ahead","in_reply_to":`...)
		return append(appendUUID(b, m.InReplyTo), '}')
	case TypeHCPContext:
		return append(b, `{"context":"how the human is"}`...)
	case TypeHCPStateUpdate:
		return m.Human.appendShared(b, false)
	}
	if m.content != nil {
		return append(b, m.content...)
	}
	return append(b, usualRequests[m.Type]...)
}

// usualRequests are the payloads of requests about which the application says nothing.
var usualRequests = map[string]string{
	TypeHCPHello:  `{"consent_scope":["state"]}`,
	TypeHCPIntent: `{"goal":"request","priority":"normal","topic":""}`,
}

// completeRequest turns what an application submits into a whole HCP message, unless it is
// one already. The size is at least that of the encoded message.
func (r *Router) completeRequest(e *Envelope) {
	var content RawPayload
	if e.Payload != nil {
		raw, ok := e.Payload.(RawPayload)
		if !ok {
			return
		}
		if payload.ReadObject(raw).Has("hcp") {
			e.Size = max(e.Size, int64(len(raw)))
			return
		}
		content = raw
	}
	if usualRequests[e.Type] == "" {
		return
	}
	m := &HCPMessage{Type: e.Type, content: content, Human: CalmHuman}
	for _, p := range r.protocols.all {
		if h, ok := p.(humanGate); ok {
			m.Human = h.Human()
		}
	}
	m.setHead(r.headOf(e), nil)
	e.Payload, e.Size = m, max(e.Size, m.Size())
}
