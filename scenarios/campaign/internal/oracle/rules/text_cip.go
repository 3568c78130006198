package rules

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// cipText is a CIP message.
type cipText struct {
	id          string
	sender      sim.NodeID // NoNode if it isn't a node of this run
	fingerprint string
	timestamp   clock.Time

	receiver          sim.NodeID // likewise
	receiverKey, view string     // the fingerprint that the sender has pinned, and its trust level
	presence          string
	lri               int64
	challenge         string

	nonce, inReplyTo, answer, goal, choice string
	incarnation                            int64
	retryAfter                             time.Duration
	request                                string // identifies a proposal or recommendation across retries

	topic    string     // of an INTENT: the node that it is about
	expires  clock.Time // of an introduction
	hops     int64
	topicKey string // the fingerprint that the sender has pinned for the topic

	fact    string // of a proposal or its answer
	holds   bool
	version int64
	relayed *cipText // the proposal that this one relays, or nil
	reason  string   // of a challenge or rejection
}

// cip returns the CIP message that an event is about, or nil.
func (r *replay) cip(e *trace.Event) *cipText {
	p := r.PayloadOf(e)
	if p.Parsed == nil && p.IsCIP {
		p.Parsed = r.readCIP(r.readerOf(p))
	}
	t, _ := p.Parsed.(*cipText)
	return t
}

func (r *replay) readCIP(j *jsonReader) *cipText {
	t := &cipText{sender: sim.NoNode, receiver: sim.NoNode}
	for key := range j.members {
		switch key {
		case "msg_id":
			t.id = j.string()
		case "payload":
			t.readPayload(r, j)
		case "sender":
			t.sender, t.fingerprint = r.readAgent(j)
		case "receiver":
			t.receiver, t.receiverKey = r.readAgent(j)
		case "state":
			t.presence, t.lri = j.value.Get("presence").Str, j.value.Get("lri").Int()
		case "trust":
			t.view = j.value.Get("sender_view").Str
		case "timestamp":
			t.timestamp = r.readTime(j)
		}
	}
	return t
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
			t.nonce = j.string()
		case "challenge":
			t.challenge = j.string()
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
			t.retryAfter = time.Duration(j.int()) * time.Millisecond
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
			t.relayed = r.readCIP(j)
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
