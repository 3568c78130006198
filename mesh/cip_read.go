package mesh

import (
	"encoding/json"
	"slices"

	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// outsideCIP is the text of a CIP message from outside.
type outsideCIP struct {
	text             RawPayload // the whole message
	signed           RawPayload // without sign
	unsigned         bool       // its envelope alone proves the sender
	nonce, challenge string     // as written, unless they are 16 bytes in base64
}

func (m *cipMessage) isUnsigned() bool { return m.outside != nil && m.outside.unsigned }

// nonceText returns the nonce as a program wrote it; "" stands for its base64.
func (m *cipMessage) nonceText() string {
	if m.outside != nil {
		return m.outside.nonce
	}
	return ""
}

// challengeText returns the challenge as it was written.
func (m *cipMessage) challengeText() string {
	if m.outside != nil && (m.outside.challenge != "" || m.challenge == token{}) {
		return m.outside.challenge
	}
	return m.challenge.String()
}

// ReadOutside implements outsideReader. A message may be unsigned if it comes directly
// from its sender.
func (h *Handshakes) ReadOutside(c *Context, e *Envelope, p RawPayload) Payload {
	m := h.read(c, p, true)
	if m == nil || m.sender != e.Origin && h.needsOwnEnvelope(c, m) {
		return nil
	}
	return m
}

// needsOwnEnvelope reports whether only the envelope can show who wrote a message. Anybody can make
// a new key, so a relay could shake hands in another node's name, and get it blocked by lying.
func (h *Handshakes) needsOwnEnvelope(c *Context, m *cipMessage) bool {
	return m.isUnsigned() || h.judgement.Warnings == WarnProof && m.key != c.router.Pinned(m.sender)
}

// read reads a message. mayRelay allows it to contain another one.
func (h *Handshakes) read(c *Context, p RawPayload, mayRelay bool) *cipMessage {
	o := payload.ReadObject(p)
	from, body := o.Object("sender"), o.Object("payload")
	sender, known := h.Codec.numbers[from.Text("agent_id")]
	receiver, exists := h.Codec.numbers[o.Object("receiver").Text("agent_id")]
	id, hasID := payload.ParseUUID(o.Text("msg_id"))
	at, dated := parseInstant(o.Text("timestamp"), h.Codec.epoch)
	hasEnds := known && exists
	hasHead := hasID && dated
	if !hasEnds || !hasHead || o.Text("cip") != cipVersion {
		return nil
	}
	m := &cipMessage{
		codec: h.Codec, id: token(id), typ: o.Text("type"), timestamp: at,
		sender: sender, capabilities: from.Texts("capabilities"), receiver: receiver,
		signature: o.Object("sign").Base64("signature"), outside: &outsideCIP{text: p, signed: without(p, "sign")},
	}
	m.outside.unsigned = m.signature == nil
	if m.key = h.keyFromOutside(c, sender, from.Base64("pubkey")); m.key == nil {
		return nil
	}
	m.nonce, m.outside.nonce = body.Nonce("session_nonce")
	m.challenge, m.outside.challenge = body.Nonce("challenge")
	m.incarnation, m.answer, m.inReplyTo = body.Number("incarnation"), body.Base64("answer"), body.Reference("in_reply_to")
	if !h.readPayload(c, m, body, mayRelay) {
		return nil
	}
	payload.Resize(m, int64(len(p)))
	payload.Finish(m, nil)
	return m
}

// keyFromOutside returns the key with which a message is signed: that of its sender, or
// one that only its program has.
func (h *Handshakes) keyFromOutside(c *Context, sender sim.NodeID, raw []byte) *PublicKey {
	own := c.router.Pinned(sender)
	if raw == nil || string(own.raw()) == string(raw) {
		return own
	}
	return h.Identity.ring.outsideKey(raw)
}

// readPayload reads what a message of its type says. It returns false for an unknown type
// or an incomplete message.
func (h *Handshakes) readPayload(c *Context, m *cipMessage, o payload.Object, mayRelay bool) bool {
	switch m.typ {
	case typeCIPHello, typeHelloAck:
		m.typ = typeCIPHello
		if isHelloAck(o) {
			m.typ = typeHelloAck
		}
	case typeStateUpdate:
	case typeIntent:
		return h.readIntent(c, m, o, mayRelay)
	case typeDecisionShare:
		m.decision, m.retryAfterMS = o.Object("decision").Text("choice"), int64(min(o.Number("retry_after"), maxRetryAfterMS))
		if !o.Has("in_reply_to") {
			m.inReplyTo = h.latestIntent(m.sender)
		}
	case typeFactPropose, typeFactConfirm, typeFactChallenge, typeFactReject:
		m.inReplyTo = o.Reference("fact_ref")
		return h.readFact(c, m, o, mayRelay)
	default:
		return false
	}
	return true
}

// maxRetryAfterMS bounds how long a program may ask to wait: a day.
const maxRetryAfterMS = 24 * 60 * 60 * 1000

// latestIntent returns the id of the latest unanswered INTENT to a peer. The Web4
// protocols don't say how an answer names it.
func (h *Handshakes) latestIntent(peer sim.NodeID) token {
	if p := h.peers[peer]; p != nil && len(p.intents) > 0 {
		return p.intents[len(p.intents)-1]
	}
	if f := h.judgement.states[peer]; f != nil {
		for _, a := range f.pending {
			if a.typ == typeIntent {
				return a.ids[len(a.ids)-1]
			}
		}
	}
	return token{}
}

// readIntent reads an INTENT. Introductions and warnings are those of built-in nodes; any
// other goal is between applications, and is answered like a wish to meet.
func (h *Handshakes) readIntent(c *Context, m *cipMessage, o payload.Object, mayRelay bool) bool {
	m.goal = o.Text("goal")
	if m.goal != goalIntroduce && m.goal != goalWarn {
		m.goal = ""
		return true
	}
	subject, known := h.Codec.numbers[o.Text("topic")]
	if !known {
		return false
	}
	w := &recommendationPayload{subject: subject, nonce: m.id}
	if o.Has("nonce") {
		w.nonce, _ = o.Nonce("nonce")
	}
	if m.goal == goalIntroduce {
		w.hops = int(min(max(o.Number("hops"), 1), MaxHopLimit))
		w.expires = m.timestamp.Add(h.judgement.Expire)
		if at, ok := parseInstant(o.Text("expires"), h.Codec.epoch); ok {
			w.expires = at
		}
	}
	if mayRelay && h.judgement.Warnings == WarnProof {
		w.statements = h.readProof(c, m)
	}
	m.recommendation = w
	return true
}

// readProof returns the readable statements in a warning.
func (h *Handshakes) readProof(c *Context, m *cipMessage) (statements []*cipMessage) {
	var texts []json.RawMessage
	list, found := memberOf(m.outside.text, "payload", "proof")
	if !found || json.Unmarshal([]byte(list), &texts) != nil {
		return nil
	}
	for _, text := range texts[:min(len(texts), maxLies)] {
		if s := h.read(c, RawPayload(text), false); s != nil {
			statements = append(statements, s)
		}
	}
	return statements
}

// readFact reads a message about a fact. An answer need not repeat the statement: it
// refers to the proposal.
func (h *Handshakes) readFact(c *Context, m *cipMessage, o payload.Object, mayRelay bool) bool {
	about := o
	if m.typ == typeFactPropose {
		about = o.Object("fact")
	}
	f := &factPayload{
		fact: h.judgement.Facts.find(about.Text("statement")), about: &Fact{ID: about.Text("statement"), Domain: about.Text("domain")},
		holds: o.Flag("holds", true), version: max(o.Number("version"), 1), proposal: m.id,
	}
	m.fact = f
	switch m.typ {
	case typeFactPropose:
		if o.Has("proposal") {
			f.proposal, _ = o.Nonce("proposal")
		}
		if relayed, _ := o["relay_of"].(map[string]any); relayed != nil {
			text, found := memberOf(m.outside.text, "payload", "relay_of")
			if !found || !mayRelay {
				return false
			}
			if f.relay = h.read(c, text, false); f.relay == nil || f.relay.fact == nil {
				return false
			}
		}
		return f.about.ID != ""
	case typeFactChallenge:
		f.reason = o.Text("reason")
	}
	if f.fact < 0 && m.receiver == h.Identity.ID { // another node may have asked the opposite under the same id
		asked := h.judgement.proposed(m.sender, m.inReplyTo)
		if asked == nil {
			return true
		}
		f.fact, f.about = asked.fact, asked.about
		f.holds = asked.holds == (m.typ == typeFactConfirm)
	}
	return true
}

// find returns the index of the fact with an id, or −1.
func (f *Facts) find(id string) int {
	for i := range f.All {
		if f.All[i].ID == id {
			return i
		}
	}
	return -1
}

// proposed returns the fact in the unanswered proposal with this message id, or nil.
func (j *Judgement) proposed(peer sim.NodeID, id token) *factPayload {
	if f := j.states[peer]; f != nil {
		for _, a := range f.pending {
			if slices.Contains(a.ids, id) {
				return a.payload.fact
			}
		}
	}
	return nil
}

// answerStranger answers a proposal of a statement that is no fact of the run: nobody can
// verify it.
func (j *Judgement) answerStranger(c *Context, p *handshake, m *cipMessage) trace.Reason {
	if m.typ != typeFactPropose {
		j.completeRequest(p.peer, m)
		return trace.NoReason
	}
	s := *m.fact
	s.reason, s.relay = j.ignorance(s.about.Domain), nil
	j.h.send(c, p, typeFactChallenge, cipPayload{inReplyTo: m.id, incarnation: j.h.incarnation, fact: &s})
	return trace.NoReason
}
