package campaign

import (
	"cmp"
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// payload is what a message of a protocol says, as it is written on the wire. Rules read
// that text and not the values behind it, so that they see what another implementation would.
type payload struct {
	text    string
	builtIn bool // a protocol wrote it, not an operator

	// Most messages are read several times: where they are sent, and where they arrive.
	cip     *cipText
	segment *segmentText
	decoded reflect.Value
}

// hear keeps the payload of a protocol's message.
func (r *record) hear(e *mesh.Envelope) {
	if r.full || e.Payload == nil || !mesh.IsProtocolType(e.Type) {
		return
	}
	if r.said == nil {
		r.said, r.control = map[trace.EnvelopeID]*payload{}, map[string]*payload{}
	}
	r.buffer = e.Payload.AppendJSON(r.buffer[:0])
	if e.Control {
		if p := r.control[string(r.buffer)]; p != nil {
			r.said[e.ID] = p
			return
		}
	}
	p := &payload{text: string(r.buffer)}
	switch e.Payload.(type) {
	case mesh.RawPayload, *mesh.OpenPayload:
	default:
		p.builtIn = true
	}
	if e.Control {
		r.control[p.text] = p
	}
	r.said[e.ID] = p
}

// noPayload stands for that of an event which is about no message of a protocol.
var noPayload = &payload{}

// payloadOf returns the payload of the message that an event is about.
func (r *record) payloadOf(e *trace.Event) *payload {
	if r.payloads == nil {
		r.payloads = make([]*payload, len(r.Events)+1)
	}
	if r.payloads[e.Seq] == nil {
		r.payloads[e.Seq] = cmp.Or(r.said[e.ID], noPayload)
	}
	return r.payloads[e.Seq]
}

// decode decodes the payload of an envelope into a message of a protocol, whose slices must
// stay as they are. It reports false if no protocol sent it, or if it is no such message.
func (r *record) decode(id trace.EnvelopeID, message any) bool {
	p, to := r.said[id], reflect.ValueOf(message).Elem()
	if p == nil {
		return false
	}
	if !p.decoded.IsValid() || p.decoded.Type() != to.Type() {
		fresh := reflect.New(to.Type())
		if json.Unmarshal([]byte(p.text), fresh.Interface()) != nil {
			return false
		}
		p.decoded = fresh.Elem()
	}
	to.Set(p.decoded)
	return true
}

// cipText is a CIP message, as far as rules need it.
type cipText struct {
	id          string
	sender      sim.NodeID // NoNode: no node of the run
	fingerprint string
	timestamp   clock.Time

	nonce, inReplyTo, answer, goal, choice string
	incarnation                            int64
	retryAfter                             time.Duration
	request                                string // names a proposal or recommendation in all its repetitions
	relayOf                                string // the author of a proposal that is passed on
}

// cip returns the CIP message that an event is about, or nil.
func (r *record) cip(e *trace.Event) *cipText {
	p := r.payloadOf(e)
	if p.cip != nil || !strings.HasPrefix(p.text, `{"cip":`) {
		return p.cip
	}
	p.cip = &cipText{sender: sim.NoNode}
	for key, v := range gjson.Parse(p.text).ForEach {
		switch key.Str {
		case "msg_id":
			p.cip.id = v.Str
		case "payload":
			p.cip.readPayload(v)
		case "sender":
			if node, ok := r.mesh.Lookup(v.Get("agent_id").Str); ok {
				p.cip.sender, p.cip.fingerprint = node, v.Get("fingerprint").Str
			}
		case "timestamp":
			p.cip.timestamp = clock.Time(v.Time().Sub(r.scenario.Epoch))
		}
	}
	return p.cip
}

func (t *cipText) readPayload(payload gjson.Result) {
	for key, v := range payload.ForEach {
		switch key.Str {
		case "session_nonce":
			t.nonce = v.Str
		case "in_reply_to", "fact_ref":
			t.inReplyTo = v.Str
		case "answer":
			t.answer = v.Str
		case "goal":
			t.goal = v.Str
		case "decision":
			t.choice = v.Get("choice").Str
		case "incarnation":
			t.incarnation = v.Int()
		case "retry_after":
			t.retryAfter = time.Duration(v.Int()) * time.Millisecond
		case "proposal", "nonce":
			t.request = v.Str
		case "relay_of":
			t.relayOf = v.Get("sender.agent_id").Str
		}
	}
}

// segmentText is a segment of a session.
type segmentText struct {
	Ack, Attempt, Credit, Number, Seq, Size, Retry, RetryEcho uint64

	Sack     [][2]uint64
	From, To uint64 // incarnations
	Message  string // its id
}

// segment returns the segment that an event is about, or nil.
func (r *record) segment(e *trace.Event) *segmentText {
	if e == nil || !isSegment(e) {
		return nil
	}
	p := r.payloadOf(e)
	if p.segment == nil && p.builtIn {
		p.segment = &segmentText{}
		gjson.Parse(p.text).ForEach(p.segment.read)
	}
	return p.segment
}

func (g *segmentText) read(key, v gjson.Result) bool {
	switch key.Str {
	case "ack":
		g.Ack = v.Uint()
	case "attempt":
		g.Attempt = v.Uint()
	case "credit":
		g.Credit = v.Uint()
	case "number":
		g.Number = v.Uint()
	case "seq":
		g.Seq = v.Uint()
	case "size":
		g.Size = v.Uint()
	case "retry":
		g.Retry = v.Uint()
	case "retry_echo":
		g.RetryEcho = v.Uint()
	case "from":
		g.From = v.Get("incarnation").Uint()
	case "to":
		g.To = v.Get("incarnation").Uint()
	case "message":
		g.Message = v.Get("id").Str
	case "sack":
		for _, some := range v.ForEach {
			g.Sack = append(g.Sack, [2]uint64{some.Get("0").Uint(), some.Get("1").Uint()})
		}
	}
	return true
}
