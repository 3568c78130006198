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
	"meshsim/scenarios/campaign/internal/oracle/cipmodel"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// cipText is a CIP message.
type cipText struct {
	id          string
	sender      sim.NodeID // NoNode if it isn't a node of this run
	fingerprint string
	timestamp   clock.Time

	model cipmodel.Message // what package cipmodel reads

	inReplyTo, answer, goal, choice string
	incarnation                     int64
	request                         string // identifies a proposal or recommendation across retries

	topic    string     // of an INTENT: the node that it is about
	expires  clock.Time // of an introduction
	hops     int64
	topicKey string // the fingerprint that the sender has pinned for the topic

	fact    string // of a proposal or its answer
	holds   bool
	version int64
	relayed *cipText // the proposal that this one relays, or nil
	reason  string   // of a challenge or rejection

	external bool
	unsigned bool
	domain   string // of an external statement
}

// cip returns the CIP message that an event is about, or nil.
func (r *replay) cip(e *trace.Event) *cipText {
	p := r.PayloadOf(e)
	if p.Parsed == nil && p.IsCIP {
		p.Parsed = r.readCIP(r.readerOf(p), p.BuiltIn)
	}
	t, _ := p.Parsed.(*cipText)
	return t
}

func (r *replay) readCIP(j *jsonReader, builtIn bool) *cipText {
	t, whole := &cipText{sender: sim.NoNode, model: cipmodel.Message{Receiver: sim.NoNode}}, j.value
	for key := range j.members {
		switch key {
		case "msg_id":
			t.id = j.string()
		case "payload":
			t.readPayload(r, j)
		case "sender":
			t.sender, t.fingerprint = r.readAgent(j)
		case "receiver":
			t.model.Receiver, t.model.ReceiverKey = r.readAgent(j)
		case "state":
			t.model.Presence, t.model.LRI = j.value.Get("presence").Str, j.value.Get("lri").Int()
		case "trust":
			t.model.View = j.value.Get("sender_view").Str
		case "timestamp":
			t.timestamp = r.readTime(j)
		}
	}
	if !builtIn {
		t.readExternal(r, whole)
	}
	m := &t.model
	m.ID, m.Sender, m.Fingerprint, m.Timestamp, m.Incarnation = t.id, t.sender, t.fingerprint, t.timestamp, t.incarnation
	m.InReplyTo, m.Answer, m.Goal, m.Choice = t.inReplyTo, t.answer, t.goal, t.choice
	m.Request, m.Relays, m.Expires, m.Hops = t.request, t.relayed != nil, t.expires, t.hops
	return t
}

// isBuiltInProposal reports whether a relayed proposal has the members that external ones may omit.
func isBuiltInProposal(text gjson.Result) bool {
	return text.Get("payload.proposal").Exists() && text.Get("sign.signature").Exists() && text.Get("sender.fingerprint").Exists()
}

// readExternal fills in what an external message omits, and decides whether the models can follow it.
// Its fingerprint stays empty unless it carries a key. See docs/protocols.md, "Wire format".
func (t *cipText) readExternal(r *replay, text gjson.Result) {
	payload, typ := text.Get("payload"), text.Get("type").Str
	has := func(member string) bool { return payload.Get(member).Exists() }
	number := func(member string) int64 {
		n, _ := strconv.ParseInt(payload.Get(member).Raw, 10, 64)
		return max(n, 0)
	}
	t.external, t.unsigned, t.id, t.fingerprint = true, text.Get("sign.signature").Type != gjson.String, strings.ToLower(t.id), ""
	if key, _ := base64.StdEncoding.DecodeString(text.Get("sender.pubkey").Str); len(key) > 0 {
		t.fingerprint = fmt.Sprintf("%x", sha256.Sum256(key))
	}
	t.incarnation, t.version, t.holds = number("incarnation"), max(number("version"), 1), payload.Get("holds").Type != gjson.False
	t.model.Type = typ
	switch typ {
	case "HELLO", "HELLO_ACK":
		if t.model.Type = "HELLO"; has("answer") || has("in_reply_to") || payload.Get("handshake").Str == "ack" {
			t.model.Type = "HELLO_ACK"
		}
	case "INTENT":
		if t.goal != "introduce" && t.goal != "warn" {
			t.goal, t.request = "ask", ""
			break
		}
		id, _ := trace.ParseEnvelopeID(t.id)
		t.request, t.hops = cmp.Or(t.request, base64.StdEncoding.EncodeToString(id[:])), min(max(number("hops"), 1), 255)
		nonce, _ := base64.StdEncoding.DecodeString(t.request)
		t.model.Opaque = t.hops > 1 && len(nonce) != len(id) // it is relayed with another nonce
		if _, err := time.Parse(time.RFC3339, payload.Get("expires").Str); err != nil {
			t.expires = t.timestamp.Add(r.Scenario.Trust.IntroductionExpire)
		}
	case "FACT_PROPOSE":
		t.request, t.domain = cmp.Or(t.request, t.id), payload.Get("fact.domain").Str
		t.model.Opaque = has("relay_of")
	case "DECISION_SHARE":
		t.model.Opaque = !has("in_reply_to")
	case "FACT_CONFIRM", "FACT_CHALLENGE", "FACT_REJECT":
		t.model.Opaque = !slices.ContainsFunc(r.Scenario.Knowledge.Facts, func(f schema.Fact) bool { return f.ID == t.fact })
	}
}

// cipRule adapts a check of package cipmodel, so that it shares the parsed messages.
func cipRule(check func(*record.Run, cipmodel.Reader) *finding) func(*replay) *finding {
	return func(r *replay) *finding {
		return check(r.Run, func(e *trace.Event) *cipmodel.Message {
			if t := r.cip(e); t != nil {
				return &t.model
			}
			return nil
		})
	}
}

func (r *replay) readAgent(j *jsonReader) (node sim.NodeID, fingerprint string) {
	var name string
	for key := range j.members {
		switch key {
		case "agent_id":
			name = j.string()
		case "fingerprint":
			fingerprint = j.string()
		}
	}
	if node, ok := r.Mesh.Lookup(name); ok {
		return node, fingerprint
	}
	return sim.NoNode, ""
}

func (t *cipText) readPayload(r *replay, j *jsonReader) {
	for key := range j.members {
		switch key {
		case "session_nonce":
			t.model.Nonce = j.string()
		case "challenge":
			t.model.Challenge = j.string()
		case "in_reply_to", "fact_ref":
			t.inReplyTo = j.string()
		case "answer":
			t.answer = j.string()
		case "goal":
			t.goal = j.string()
		case "decision":
			t.choice = readMember(j, "choice", (*jsonReader).string)
		case "incarnation":
			t.incarnation = j.int()
		case "retry_after":
			t.model.RetryAfter = time.Duration(j.int()) * time.Millisecond
		case "proposal", "nonce":
			t.request = j.string()
		case "topic":
			t.topic = j.string()
		case "hops":
			t.hops = j.int()
		case "expires":
			t.expires = r.readTime(j)
		case "fact":
			t.fact = readMember(j, "statement", (*jsonReader).string)
		case "statement":
			t.fact = j.string()
		case "fingerprint":
			t.topicKey = j.string()
		case "holds":
			t.holds = j.bool()
		case "version":
			t.version = j.int()
		case "relay_of":
			t.relayed = r.readCIP(j, isBuiltInProposal(j.value))
		case "reason", "notes":
			t.reason = j.string()
		}
	}
}

// readTime reads a date and converts it to simulated time. An invalid date yields a time long
// before the run.
func (r *replay) readTime(j *jsonReader) clock.Time {
	date, _ := time.Parse(time.RFC3339, j.string())
	return clock.Time(date.Sub(r.Scenario.Epoch))
}
