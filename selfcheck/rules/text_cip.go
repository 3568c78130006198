package rules

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/cipmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// cipText is a CIP message, with what the trust model needs beyond package cipmodel.
type cipText struct {
	cipmodel.Message

	topic    string // of an INTENT: the node that it is about
	topicKey string // the fingerprint that the sender has pinned for the topic

	fact    string // of a proposal or its answer
	holds   bool
	version int64
	relayed *cipText // the proposal that this one relays, or nil
	reason  string   // of a challenge or rejection

	wireType string
	proof    []*cipText // the statements in a warning

	external bool
	unsigned bool
	domain   string // of an external statement
}

// cip returns the CIP message that an event is about, or nil.
func (r *replay) cip(e *trace.Event) *cipText {
	p := r.PayloadOf(e)
	if p.Parsed == nil && p.IsCIP {
		p.Parsed = r.readCIP(gjson.Parse(p.Text), p.BuiltIn)
	}
	t, _ := p.Parsed.(*cipText)
	return t
}

func (r *replay) readCIP(object gjson.Result, builtIn bool) *cipText {
	t := &cipText{Message: cipmodel.Message{Sender: sim.NoNode, Receiver: sim.NoNode}}
	for key, v := range object.ForEach {
		switch key.Str {
		case "msg_id":
			t.ID = v.Str
		case "type":
			t.wireType = v.Str
		case "payload":
			t.readPayload(r, v)
		case "sender":
			t.Sender, t.Fingerprint = r.readAgent(v)
		case "receiver":
			t.Receiver, t.ReceiverKey = r.readAgent(v)
		case "state":
			t.Presence, t.LRI = v.Get("presence").Str, v.Get("lri").Int()
		case "trust":
			t.View = v.Get("sender_view").Str
		case "timestamp":
			t.Timestamp = r.readTime(v)
		}
	}
	if !builtIn {
		t.readExternal(r, object)
	}
	t.Relays = t.relayed != nil
	t.About = cmp.Or(t.fact, t.topic)
	return t
}

// isBuiltInProposal reports whether a relayed proposal has the members that external ones may omit.
func isBuiltInProposal(text gjson.Result) bool {
	return text.Get("payload.proposal").Exists() && text.Get("sign.signature").Exists() && text.Get("sender.fingerprint").Exists()
}

// readExternal fills in what an external message omits, and decides whether the models can follow it.
// Its fingerprint stays empty unless it carries a key. See docs/spec/protocols.md, "Wire format".
func (t *cipText) readExternal(r *replay, text gjson.Result) {
	payload, typ := text.Get("payload"), text.Get("type").Str
	has := func(member string) bool { return payload.Get(member).Exists() }
	number := func(member string) int64 {
		n, _ := strconv.ParseInt(payload.Get(member).Raw, 10, 64)
		return max(n, 0)
	}
	t.external, t.unsigned, t.ID, t.Fingerprint = true, text.Get("sign.signature").Type != gjson.String, strings.ToLower(t.ID), ""
	if key, _ := base64.StdEncoding.DecodeString(text.Get("sender.pubkey").Str); len(key) > 0 {
		t.Fingerprint = fmt.Sprintf("%x", sha256.Sum256(key))
	}
	t.Incarnation, t.version, t.holds = number("incarnation"), max(number("version"), 1), payload.Get("holds").Type != gjson.False
	t.Type = typ
	switch typ {
	case "HELLO", "HELLO_ACK":
		if t.Type = "HELLO"; has("answer") || has("in_reply_to") || payload.Get("handshake").Str == "ack" {
			t.Type = "HELLO_ACK"
		}
	case "INTENT":
		if t.Goal != "introduce" && t.Goal != "warn" {
			t.Goal, t.Request = "ask", ""
			break
		}
		id, _ := trace.ParseEnvelopeID(t.ID)
		t.Request, t.Hops = cmp.Or(t.Request, base64.StdEncoding.EncodeToString(id[:])), min(max(number("hops"), 1), 255)
		nonce, _ := base64.StdEncoding.DecodeString(t.Request)
		t.Opaque = t.Hops > 1 && len(nonce) != len(id) // it is relayed with another nonce
		if r.UsesProofs() && len(t.proof) > 0 {        // only the holder of a key can verify a modelled signature
			t.Opaque = true
		}
		if _, err := time.Parse(time.RFC3339, payload.Get("expires").Str); err != nil {
			t.Expires = t.Timestamp.Add(r.Scenario.Trust.IntroductionExpire)
		}
	case "FACT_PROPOSE":
		t.Request, t.domain = cmp.Or(t.Request, t.ID), payload.Get("fact.domain").Str
		t.Opaque = has("relay_of")
	case "DECISION_SHARE":
		t.Opaque = !has("in_reply_to")
	case "FACT_CONFIRM", "FACT_CHALLENGE", "FACT_REJECT":
		t.Opaque = !slices.ContainsFunc(r.Scenario.Knowledge.Facts, func(f schema.Fact) bool { return f.ID == t.fact })
	}
}

// cipRule adapts a check of package cipmodel, so that it shares the parsed messages.
func cipRule(check func(*record.Run, cipmodel.Reader) *finding) func(*replay) *finding {
	return func(r *replay) *finding {
		return check(r.Run, func(e *trace.Event) *cipmodel.Message {
			if t := r.cip(e); t != nil {
				return &t.Message
			}
			return nil
		})
	}
}

func (r *replay) readAgent(object gjson.Result) (node sim.NodeID, fingerprint string) {
	if node, ok := r.Mesh.Lookup(object.Get("agent_id").Str); ok {
		return node, object.Get("fingerprint").Str
	}
	return sim.NoNode, ""
}

func (t *cipText) readPayload(r *replay, object gjson.Result) {
	for key, v := range object.ForEach {
		switch key.Str {
		case "session_nonce":
			t.Nonce = v.Str
		case "challenge":
			t.Challenge = v.Str
		case "in_reply_to", "fact_ref":
			t.InReplyTo = v.Str
		case "answer":
			t.Answer = v.Str
		case "goal":
			t.Goal = v.Str
		case "decision":
			t.Choice = v.Get("choice").Str
		case "incarnation":
			t.Incarnation = v.Int()
		case "retry_after":
			t.RetryAfter = time.Duration(v.Int()) * time.Millisecond
		case "proposal", "nonce":
			t.Request = v.Str
		case "topic":
			t.topic = v.Str
		case "hops":
			t.Hops = v.Int()
		case "expires":
			t.Expires = r.readTime(v)
		case "fact":
			t.fact = v.Get("statement").Str
		case "statement":
			t.fact = v.Str
		case "fingerprint":
			t.topicKey = v.Str
		case "holds":
			t.holds = v.Bool()
		case "version":
			t.version = v.Int()
		case "proof":
			for _, statement := range v.Array() {
				t.proof = append(t.proof, r.readCIP(statement, isBuiltInProposal(statement)))
			}
		case "relay_of":
			t.relayed = r.readCIP(v, isBuiltInProposal(v))
		case "reason", "notes":
			t.reason = v.Str
		}
	}
}

// readTime reads a date and converts it to simulated time. An invalid date yields a time long
// before the run.
func (r *replay) readTime(v gjson.Result) clock.Time {
	date, _ := time.Parse(time.RFC3339, v.Str)
	return clock.Time(date.Sub(r.Scenario.Epoch))
}
