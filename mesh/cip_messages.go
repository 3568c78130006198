package mesh

import (
	"crypto/sha256"
	"encoding/base64"
	"strconv"

	"meshsim/clock"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// cipVersion is the version of CIP messages, in their field "cip".
const cipVersion = "1.0"

// Types of CIP messages, which are also the types of their envelopes.
const (
	typeCIPHello      = "HELLO"
	typeHelloAck      = "HELLO_ACK"
	typeIntent        = "INTENT"
	typeDecisionShare = "DECISION_SHARE"
	typeStateUpdate   = "STATE_UPDATE"
	typeFactPropose   = "FACT_PROPOSE"
	typeFactConfirm   = "FACT_CONFIRM"
	typeFactChallenge = "FACT_CHALLENGE"
	typeFactReject    = "FACT_REJECT"
)

// token is a nonce, a challenge or a message id: 16 bytes.
type token [16]byte

// Presence is the attention that an agent declares.
type Presence string

// The possible presences.
const (
	Focused    Presence = "focused"
	Diffuse    Presence = "diffuse"
	Overloaded Presence = "overloaded"
	Engaged    Presence = "engaged"
)

// AgentState is what an agent reports about itself in each CIP message.
type AgentState struct {
	Presence Presence
	LRI      int64 // 0–100
}

// cipMessage is a CIP message, the payload of an envelope. Its signature covers all its
// other fields, so that it proves its sender whatever envelope it arrives in.
type cipMessage struct {
	seal
	codec        *Codec
	id           token
	typ          string
	timestamp    clock.Time // by the sender's clock
	sender       sim.NodeID
	key          *PublicKey // of the sender
	capabilities []string
	receiver     sim.NodeID
	receiverKey  *PublicKey // nil: not known yet
	senderView   trust.Level
	state        AgentState
	cipPayload
	signature []byte      // read it with signatureBytes
	original  *cipMessage // the message that was signed: this one, unless it is a copy, which may be altered
	outside   *outsideCIP // nil: by a built-in node
}

// cipPayload has the payload fields of all types; a message sets those of its type.
type cipPayload struct {
	nonce, challenge token
	incarnation      uint64
	answer           []byte
	inReplyTo        token  // the nonce that a HELLO_ACK or a proof answers; otherwise the id of a message
	inReplyToText    string // that nonce as a program wrote it; "": base64
	decision         string
	retryAfterMS     int64
	goal             string                 // INTENT; "": to shake hands
	recommendation   *recommendationPayload // INTENT about a third node
	fact             *factPayload           // FACT_…
}

// AppendJSON implements Payload.
func (m *cipMessage) AppendJSON(b []byte) []byte {
	if m.outside != nil {
		return append(b, m.outside.text...)
	}
	return m.appendAfterSign(m.appendSign(m.appendBeforeSign(b)))
}

// appendSigned appends what the signature covers: the message without sign.
func (m *cipMessage) appendSigned(b []byte) []byte {
	if m.outside != nil {
		return append(b, m.outside.signed...)
	}
	return m.appendAfterSign(m.appendBeforeSign(b))
}

// signAndSeal signs a complete message with its key. It renders it once, into buf, which it
// returns for reuse.
func (m *cipMessage) signAndSeal(buf []byte) []byte {
	buf = m.appendBeforeSign(buf[:0])
	before := len(buf)
	buf = m.appendAfterSign(buf)
	signed := len(buf)
	m.signature, m.original = m.key.sign(buf), m
	buf = append(m.appendSign(append(buf, buf[:before]...)), buf[before:signed]...)
	m.seal = payload.SealOf(buf[signed:])
	return buf
}

// sealUnsigned is like signAndSeal, but postpones a modelled signature. Receivers recognise the original, so only
// a message that another one quotes needs it. The seal's size includes the signature, but its hash doesn't.
func (m *cipMessage) sealUnsigned(buf []byte) []byte {
	buf = m.appendSigned(buf[:0])
	m.seal, m.original = payload.SealOf(buf), m
	payload.Resize(m, m.Size()+modelledSignSize)
	return buf
}

var modelledSignSize = int64(len(appendCIPSign(nil, Modelled, make([]byte, sha256.Size))))

// signatureBytes returns the signature, and computes it if it was postponed.
func (m *cipMessage) signatureBytes() []byte {
	if m.signature == nil && m.original == m { // signing a copy would validate a forgery
		m.signature = m.key.sign(m.appendSigned(nil))
	}
	return m.signature
}

// verify reports whether the holder of the message's key signed it.
func (m *cipMessage) verify() bool {
	return m.original == m || m.key.verify(m.appendSigned(nil), m.signatureBytes())
}

func (m *cipMessage) appendBeforeSign(b []byte) []byte {
	b = append(b, `{"cip":"`+cipVersion+`","msg_id":`...)
	b = appendUUID(b, trace.EnvelopeID(m.id))
	b = append(b, `,"payload":`...)
	b = m.appendPayload(b)
	b = append(b, `,"receiver":{"agent_id":`...)
	b = m.codec.AppendNode(b, m.receiver)
	b = append(b, `,"fingerprint":`...)
	b = AppendFingerprint(b, m.receiverKey)
	b = append(b, `},"sender":{"agent_id":`...)
	b = m.codec.AppendNode(b, m.sender)
	b = append(b, `,"capabilities":`...)
	b = appendStrings(b, m.capabilities)
	b = append(b, `,"fingerprint":`...)
	b = AppendFingerprint(b, m.key)
	b = append(b, `,"pubkey":`...)
	b = appendPublicKey(b, m.key)
	return append(b, '}')
}

func (m *cipMessage) appendSign(b []byte) []byte {
	return appendCIPSign(b, m.key.algorithm, m.signatureBytes())
}

func appendCIPSign(b []byte, algorithm Algorithm, signature []byte) []byte {
	b = append(b, `,"sign":{"algo":"`...)
	b = append(b, algorithm...)
	b = append(b, `","signature":`...)
	b = appendBase64(b, signature)
	return append(b, '}')
}

func (m *cipMessage) appendAfterSign(b []byte) []byte {
	b = append(b, `,"state":{"intent":"","kernel_signals":[],`...)
	b = m.appendState(b)
	b = append(b, `},"timestamp":"`...)
	b = m.timestamp.AppendRFC3339(b, m.codec.epoch)
	b = append(b, `","trust":{"sender_view":"`...)
	b = append(b, wireLevels[m.senderView]...)
	b = append(b, `"},"type":`...)
	b = trace.AppendJSONString(b, WireType(m.typ))
	return append(b, '}')
}

// appendState appends how the sender is.
func (m *cipMessage) appendState(b []byte) []byte {
	b = append(b, `"lri":`...)
	b = strconv.AppendInt(b, m.state.LRI, 10)
	b = append(b, `,"presence":`...)
	return trace.AppendJSONString(b, string(m.state.Presence))
}

func (m *cipMessage) appendPayload(b []byte) []byte {
	switch m.typ {
	case typeCIPHello:
		b = append(b, `{"capabilities":`...)
		b = appendStrings(b, m.capabilities)
		b = append(b, `,"challenge":`...)
		b = appendBase64(b, m.challenge[:])
		b = m.appendIncarnation(b)
		b = append(b, `,"protocols":["cip/`+cipVersion+`"],"session_nonce":`...)
		b = appendBase64(b, m.nonce[:])
	case typeHelloAck:
		b = append(b, `{"answer":`...)
		b = appendBase64(b, m.answer)
		b = append(b, `,"challenge":`...)
		b = appendBase64(b, m.challenge[:])
		b = append(b, `,"in_reply_to":`...)
		b = m.appendAnsweredNonce(b)
		b = m.appendIncarnation(b)
		b = append(b, `,"session_nonce":`...)
		b = appendBase64(b, m.nonce[:])
	case typeStateUpdate:
		b = append(b, '{')
		if m.answer != nil {
			b = append(b, `"answer":`...)
			b = appendBase64(b, m.answer)
			b = append(b, `,"in_reply_to":`...)
			b = m.appendAnsweredNonce(b)
		} else {
			b = append(b, `"in_reply_to":`...)
			b = appendUUID(b, trace.EnvelopeID(m.inReplyTo))
		}
		b = append(b, ',')
		b = m.appendState(b)
	case typeIntent:
		b = m.appendIntent(b)
	case typeFactPropose:
		b = m.appendProposal(b)
	case typeFactConfirm, typeFactChallenge, typeFactReject:
		b = m.appendFactAnswer(b)
	case typeDecisionShare:
		b = append(b, `{"decision":{"choice":`...)
		b = trace.AppendJSONString(b, m.decision)
		b = append(b, `},"in_reply_to":`...)
		b = appendUUID(b, trace.EnvelopeID(m.inReplyTo))
		b = append(b, `,"retry_after":`...)
		b = strconv.AppendInt(b, m.retryAfterMS, 10)
	}
	return append(b, '}')
}

// appendAnsweredNonce appends the nonce that came with the answered challenge.
func (m *cipMessage) appendAnsweredNonce(b []byte) []byte {
	if m.inReplyToText != "" {
		return trace.AppendJSONString(b, m.inReplyToText)
	}
	return appendBase64(b, m.inReplyTo[:])
}

func (m *cipMessage) appendIntent(b []byte) []byte {
	w := m.recommendation
	if w == nil {
		return append(append(append(b, `{"goal":"`...), wireGoal(goalMeet)...), `","priority":"normal","topic":"handshake"`...)
	}
	b = append(b, '{')
	if m.goal == goalIntroduce {
		b = append(b, `"expires":"`...)
		b = w.expires.AppendRFC3339(b, m.codec.epoch)
		b = append(b, `",`...)
	}
	b = append(b, `"fingerprint":`...)
	b = AppendFingerprint(b, w.key)
	b = append(b, `,"goal":`...)
	b = trace.AppendJSONString(b, wireGoal(m.goal))
	if m.goal == goalIntroduce {
		b = append(b, `,"hops":`...)
		b = strconv.AppendInt(b, int64(w.hops), 10)
	}
	b = append(b, `,"nonce":`...)
	b = appendBase64(b, w.nonce[:])
	b = append(b, `,"priority":"normal"`...)
	if len(w.statements) > 0 {
		b = append(b, `,"proof":[`...)
		for _, s := range w.statements {
			b = append(s.AppendJSON(b), ',')
		}
		b[len(b)-1] = ']'
	}
	b = append(b, `,"topic":`...)
	return m.codec.AppendNode(b, w.subject)
}

// appendProposal appends the payload of a FACT_PROPOSE.
func (m *cipMessage) appendProposal(b []byte) []byte {
	f := m.fact
	b = append(b, `{"fact":{"confidence":1.0,"domain":`...)
	b = trace.AppendJSONString(b, f.about.Domain)
	b = append(b, `,"sources":[],"statement":`...)
	b = trace.AppendJSONString(b, f.about.ID)
	b = append(b, `},"holds":`...)
	b = strconv.AppendBool(b, f.holds)
	b = m.appendIncarnation(b)
	b = append(b, `,"proposal":`...)
	b = appendBase64(b, f.proposal[:])
	if f.relay != nil {
		b = append(b, `,"relay_of":`...)
		b = f.relay.AppendJSON(b)
	}
	b = append(b, `,"version":`...)
	return strconv.AppendUint(b, f.version, 10)
}

// factDecisions are the decisions in answers to a proposal.
var factDecisions = map[string]string{typeFactConfirm: "confirm", typeFactReject: "reject"}

// appendFactAnswer appends the payload of an answer to a proposal. "holds" is present only
// if the sender has an opinion.
func (m *cipMessage) appendFactAnswer(b []byte) []byte {
	f := m.fact
	b = append(b, '{')
	if m.typ != typeFactChallenge {
		b = append(b, `"decision":`...)
		b = trace.AppendJSONString(b, factDecisions[m.typ])
		b = append(b, ',')
	}
	b = append(b, `"fact_ref":`...)
	b = appendUUID(b, trace.EnvelopeID(m.inReplyTo))
	if m.asserts() {
		b = append(b, `,"holds":`...)
		b = strconv.AppendBool(b, f.holds)
	}
	b = m.appendIncarnation(b)
	switch m.typ {
	case typeFactChallenge:
		b = append(b, `,"reason":`...)
		b = trace.AppendJSONString(b, f.reason)
	case typeFactReject:
		b = append(b, `,"notes":`...)
		b = trace.AppendJSONString(b, f.reason)
	}
	b = append(b, `,"statement":`...)
	b = trace.AppendJSONString(b, f.about.ID)
	b = append(b, `,"version":`...)
	return strconv.AppendUint(b, f.version, 10)
}

func (m *cipMessage) appendIncarnation(b []byte) []byte {
	b = append(b, `,"incarnation":`...)
	return strconv.AppendUint(b, m.incarnation, 10)
}

func AppendFingerprint(b []byte, k *PublicKey) []byte {
	if k == nil {
		return append(b, `""`...)
	}
	if k.sumJSON == nil {
		k.sumJSON = appendHexString(nil, k.fingerprint())
	}
	return append(b, k.sumJSON...)
}

func appendPublicKey(b []byte, k *PublicKey) []byte {
	if k.rawJSON == nil {
		k.rawJSON = appendBase64(nil, k.raw())
	}
	return append(b, k.rawJSON...)
}

func appendStrings(b []byte, list []string) []byte {
	b = append(b, '[')
	for i, s := range list {
		if i > 0 {
			b = append(b, ',')
		}
		b = trace.AppendJSONString(b, s)
	}
	return append(b, ']')
}

// challengeText returns what the answer to a challenge signs:
// challenge|sender|receiver, with the challenge as it was written.
func challengeText(challenge string, names []string, sender, receiver sim.NodeID) []byte {
	return []byte(challenge + "|" + names[sender] + "|" + names[receiver])
}

// String returns the token as it is written, in base64.
func (t token) String() string { return base64.StdEncoding.EncodeToString(t[:]) }
