package mesh

import "meshsim/trace"

// hcpVersion is the version of HCP messages, in their field "hcp".
const hcpVersion = "1.0"

// Types of HCP messages, which are also the types of their envelopes.
const (
	typeHCPHello       = "HCP_HELLO"
	typeHCPIntent      = "HCP_INTENT"
	typeHCPContext     = "HCP_CONTEXT"
	typeHCPDecision    = "HCP_DECISION"
	typeHCPFeedback    = "HCP_FEEDBACK"
	typeHCPStateUpdate = "HCP_STATE_UPDATE"
)

// hcpPrefix begins the names of all HCP messages.
const hcpPrefix = "HCP_"

// hcpMessage is an HCP message, the payload of an envelope:
//
//	{"hcp":"1.0","msg_id":"…","payload":{"alternatives":["ask later"],"decision":"deferred","in_reply_to":"…","rationale":"…"},
//	"receiver":{…},"sender":{…},"state":{"human":{"affect":"calm",…}},"timestamp":"…","type":"HCP_DECISION"}
type hcpMessage struct {
	seal
	messageHead
	typ       string
	inReplyTo trace.EnvelopeID // HCP_DECISION, HCP_FEEDBACK: envelope of the request
	rule      *gateRule        // HCP_DECISION
	human     HumanState       // of the sender
	content   RawPayload       // HCP_HELLO, HCP_INTENT: what the application says; nil: the usual
}

// setHead implements headedPayload.
func (m *hcpMessage) setHead(h messageHead, buf []byte) []byte {
	m.messageHead = h
	return m.computeSeal(m, buf)
}

// AppendJSON implements Payload.
func (m *hcpMessage) AppendJSON(b []byte) []byte {
	b = append(b, `{"hcp":"`+hcpVersion+`",`...)
	b = m.appendID(b)
	b = append(b, `,"payload":`...)
	b = m.appendPayload(b)
	b = append(b, ',')
	b = m.appendEnds(b)
	b = append(b, `,"state":{"human":`...)
	b = m.human.appendShared(b, true)
	b = append(b, `},`...)
	b = m.appendTimestamp(b)
	b = append(b, `,"type":`...)
	b = trace.AppendJSONString(b, m.typ)
	return append(b, '}')
}

func (m *hcpMessage) appendPayload(b []byte) []byte {
	switch m.typ {
	case typeHCPDecision:
		b = append(b, `{"alternatives":`...)
		b = appendStrings(b, m.rule.alternatives)
		b = append(b, `,"decision":`...)
		b = trace.AppendJSONString(b, m.rule.decision)
		b = append(b, `,"in_reply_to":`...)
		b = appendUUID(b, m.inReplyTo)
		b = append(b, `,"rationale":`...)
		b = trace.AppendJSONString(b, m.rule.rationale)
		return append(b, '}')
	case typeHCPFeedback:
		b = append(b, `{"feedback":"go ahead","in_reply_to":`...)
		return append(appendUUID(b, m.inReplyTo), '}')
	case typeHCPContext:
		return append(b, `{"context":"how the human is"}`...)
	case typeHCPStateUpdate:
		return m.human.appendShared(b, false)
	}
	if m.content != nil {
		return append(b, m.content...)
	}
	return append(b, usualRequests[m.typ]...)
}

// usualRequests are the payloads of requests about which the application says nothing.
var usualRequests = map[string]string{
	typeHCPHello:  `{"consent_scope":["state"]}`,
	typeHCPIntent: `{"goal":"request","priority":"normal","topic":""}`,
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
		if readObject(raw).has("hcp") {
			e.Size = max(e.Size, int64(len(raw)))
			return
		}
		content = raw
	}
	if usualRequests[e.Type] == "" {
		return
	}
	m := &hcpMessage{typ: e.Type, content: content, human: calmHuman}
	for _, p := range r.protocols.all {
		if h, ok := p.(*HCP); ok {
			m.human = h.human
		}
	}
	m.setHead(r.headOf(e), nil)
	e.Payload, e.Size = m, max(e.Size, m.size)
}

// readOutside implements outsideReader. Only the decision of a gate has a meaning here;
// all else is between applications and humans.
func (h *HCP) readOutside(_ *Context, e *Envelope, p RawPayload) Payload {
	o := readObject(p).object("payload")
	m := &hcpMessage{typ: e.Type, inReplyTo: trace.EnvelopeID(o.reference("in_reply_to")), rule: &gateRules[len(gateRules)-1]}
	for i := range gateRules {
		if gateRules[i].decision == o.text("decision") {
			m.rule = &gateRules[i]
		}
	}
	return m
}
