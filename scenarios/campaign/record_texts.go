package campaign

import (
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The messages of the protocols, as far as rules need them. See textOf.

// cipText is a CIP message.
type cipText struct {
	id          string
	sender      sim.NodeID // NoNode: no node of the run
	fingerprint string
	timestamp   clock.Time

	nonce, inReplyTo, answer, goal, choice string
	incarnation                            int64
	retryAfter                             time.Duration
	request                                string // names a proposal or recommendation in all its repetitions

	topic   string     // of an INTENT: the node that it is about
	expires clock.Time // of an introduction

	fact    string // of a proposal
	holds   bool
	version int64
	relayed *cipText // the proposal that this one passes on; nil: none
	reason  string   // of a challenge
}

// cip returns the CIP message that an event is about, or nil.
func (r *record) cip(e *trace.Event) *cipText {
	p := r.payloadOf(e)
	if p.parsed == nil && strings.HasPrefix(p.text, `{"cip":`) {
		p.parsed = r.readCIP(gjson.Parse(p.text))
	}
	t, _ := p.parsed.(*cipText)
	return t
}

func (r *record) readCIP(message gjson.Result) *cipText {
	t := &cipText{sender: sim.NoNode}
	for key, v := range message.ForEach {
		switch key.Str {
		case "msg_id":
			t.id = v.Str
		case "payload":
			t.readPayload(r, v)
		case "sender":
			if node, ok := r.mesh.Lookup(v.Get("agent_id").Str); ok {
				t.sender, t.fingerprint = node, v.Get("fingerprint").Str
			}
		case "timestamp":
			t.timestamp = r.timeOf(v)
		}
	}
	return t
}

func (t *cipText) readPayload(r *record, payload gjson.Result) {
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
		case "topic":
			t.topic = v.Str
		case "expires":
			t.expires = r.timeOf(v)
		case "fact":
			t.fact = v.Get("statement").Str
		case "holds":
			t.holds = v.Bool()
		case "version":
			t.version = v.Int()
		case "relay_of":
			t.relayed = r.readCIP(v)
		case "reason":
			t.reason = v.Str
		}
	}
}

func (r *record) timeOf(date gjson.Result) clock.Time {
	return clock.Time(date.Time().Sub(r.scenario.Epoch))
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
	if e == nil || !isSegment(e) || !r.payloadOf(e).builtIn {
		return nil
	}
	return textOf[segmentText](r, e)
}

func (g *segmentText) read(key string, v gjson.Result) {
	switch key {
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
		g.Sack = readList(v, func(r gjson.Result) [2]uint64 { return [2]uint64{r.Get("0").Uint(), r.Get("1").Uint()} })
	}
}

// helloText is a ROUTE_HELLO.
type helloText struct {
	Heard []string
	Seqno uint64
}

func (t *helloText) read(key string, v gjson.Result) {
	switch key {
	case "heard":
		t.Heard = readList(v, gjson.Result.String)
	case "seqno":
		t.Seqno = v.Uint()
	}
}

// advertText is a LINK_STATE.
type advertText struct {
	Age    time.Duration
	Links  []advertLink
	Origin string
	Seqno  uint64
}

type advertLink struct {
	Cost time.Duration
	To   string
}

func (t *advertText) read(key string, v gjson.Result) {
	switch key {
	case "age_ns":
		t.Age = time.Duration(v.Int())
	case "links":
		t.Links = readList(v, readText[advertLink])
	case "origin":
		t.Origin = v.Str
	case "seqno":
		t.Seqno = v.Uint()
	}
}

func (l *advertLink) read(key string, v gjson.Result) {
	switch key {
	case "cost_ns":
		l.Cost = time.Duration(v.Int())
	case "to":
		l.To = v.Str
	}
}

// vectorsText is a DISTANCE_VECTOR.
type vectorsText struct{ Routes []vectorText }

type vectorText struct {
	Destination string
	Offered     bool // false: retracted
	Metric      time.Duration
}

func (t *vectorsText) read(key string, v gjson.Result) {
	if key == "routes" {
		t.Routes = readList(v, readText[vectorText])
	}
}

func (t *vectorText) read(key string, v gjson.Result) {
	switch key {
	case "destination":
		t.Destination = v.Str
	case "metric_ns":
		t.Offered, t.Metric = v.Type == gjson.Number, time.Duration(v.Int())
	}
}

// syncText is a request for records, or an answer.
type syncText struct {
	End, Limit, Log, Position, Since uint64
	Chunk                            []string // ids of the records
}

func (t *syncText) read(key string, v gjson.Result) {
	switch key {
	case "end":
		t.End = v.Uint()
	case "limit":
		t.Limit = v.Uint()
	case "log":
		t.Log = v.Uint()
	case "position":
		t.Position = v.Uint()
	case "since":
		t.Since = v.Uint()
	case "chunk":
		t.Chunk = readList(v, func(record gjson.Result) string { return record.Get("id").Str })
	}
}

// bodyText is the payload inside a LIP or HCP message.
type bodyText struct {
	Fact      string // that an answer is about
	Query     string // the fact that a question is about
	Holds     bool
	ID        string // of the claim
	InReplyTo string
	Decision  string
}

func (t *bodyText) read(key string, payload gjson.Result) {
	if key != "payload" {
		return
	}
	for key, v := range payload.ForEach {
		switch key.Str {
		case "claims", "conflicts":
			t.Fact += strings.Join(readList(v, gjson.Result.String), "")
		case "statement":
			t.Fact += v.Str
		case "query":
			t.Query = v.Str
		case "holds":
			t.Holds = v.Bool()
		case "id":
			t.ID = v.Str
		case "in_reply_to":
			t.InReplyTo = v.Str
		case "decision":
			t.Decision = v.Str
		}
	}
}
