package oracle

import (
	"time"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The types in this file hold the fields of protocol messages that rules need. See textOf.

// cipText is a CIP message.
type cipText struct {
	id          string
	sender      sim.NodeID // NoNode if it isn't a node of this run
	fingerprint string
	timestamp   clock.Time

	nonce, inReplyTo, answer, goal, choice string
	incarnation                            int64
	retryAfter                             time.Duration
	request                                string // identifies a proposal or recommendation across retries

	topic   string     // of an INTENT: the node that it is about
	expires clock.Time // of an introduction

	fact    string // of a proposal
	holds   bool
	version int64
	relayed *cipText // the proposal that this one relays, or nil
	reason  string   // of a challenge
}

// cip returns the CIP message that an event is about, or nil.
func (r *record) cip(e *trace.Event) *cipText {
	p := r.payloadOf(e)
	if p.parsed == nil && p.isCIP {
		p.parsed = r.readCIP(r.readerOf(p))
	}
	t, _ := p.parsed.(*cipText)
	return t
}

func (r *record) readCIP(j *jsonReader) *cipText {
	t := &cipText{sender: sim.NoNode}
	for key := range j.members {
		switch key {
		case "msg_id":
			t.id = j.string()
		case "payload":
			t.readPayload(r, j)
		case "sender":
			t.readSender(r, j)
		case "timestamp":
			t.timestamp = r.readTime(j)
		}
	}
	return t
}

func (t *cipText) readSender(r *record, j *jsonReader) {
	var name, fingerprint string
	for key := range j.members {
		switch key {
		case "agent_id":
			name = j.string()
		case "fingerprint":
			fingerprint = j.string()
		}
	}
	if node, ok := r.mesh.Lookup(name); ok {
		t.sender, t.fingerprint = node, fingerprint
	}
}

func (t *cipText) readPayload(r *record, j *jsonReader) {
	for key := range j.members {
		switch key {
		case "session_nonce":
			t.nonce = j.string()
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
		case "expires":
			t.expires = r.readTime(j)
		case "fact":
			t.fact = readMember(j, "statement", (*jsonReader).string)
		case "holds":
			t.holds = j.bool()
		case "version":
			t.version = j.int()
		case "relay_of":
			t.relayed = r.readCIP(j)
		case "reason":
			t.reason = j.string()
		}
	}
}

// readTime reads a date and converts it to simulated time. An invalid date yields a time long
// before the run.
func (r *record) readTime(j *jsonReader) clock.Time {
	date, _ := time.Parse(time.RFC3339, j.string())
	return clock.Time(date.Sub(r.scenario.Epoch))
}

// segmentText is a segment of a session.
type segmentText struct {
	Ack, Attempt, Credit, Number, Seq, Size, Retry, RetryEcho uint64

	Sack     [][2]uint64
	From, To uint64 // incarnations
	Message  string // its id

	Channel       string
	Index, Offset uint64
	More          bool
}

// segment is like anySegment, but returns nil for all fragments of a message except the first.
func (r *record) segment(e *trace.Event) *segmentText {
	if g := r.anySegment(e); g != nil && g.Offset == 0 {
		return g
	}
	return nil
}

// anySegment returns the segment that an event is about, or nil.
func (r *record) anySegment(e *trace.Event) *segmentText {
	if e == nil || !isSegment(e) || !r.payloadOf(e).builtIn {
		return nil
	}
	return textOf[segmentText](r, e)
}

func (g *segmentText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "ack":
			g.Ack = j.uint()
		case "attempt":
			g.Attempt = j.uint()
		case "credit":
			g.Credit = j.uint()
		case "number":
			g.Number = j.uint()
		case "seq":
			g.Seq = j.uint()
		case "size":
			g.Size = j.uint()
		case "channel":
			g.Channel = j.string()
		case "index":
			g.Index = j.uint()
		case "offset":
			g.Offset = j.uint()
		case "more":
			g.More = j.value.Type == gjson.True
		case "retry":
			g.Retry = j.uint()
		case "retry_echo":
			g.RetryEcho = j.uint()
		case "from":
			g.From = readMember(j, "incarnation", (*jsonReader).uint)
		case "to":
			g.To = readMember(j, "incarnation", (*jsonReader).uint)
		case "message":
			g.Message = readID(j)
		case "sack":
			g.Sack = readList(j, readRange)
		}
	}
}

// readID reads the id of a message or record.
func readID(j *jsonReader) string { return readMember(j, "id", (*jsonReader).string) }

// readRange reads the ends of a range of sequence numbers.
func readRange(j *jsonReader) (ends [2]uint64) {
	i := 0
	for range j.elements {
		if i < len(ends) {
			ends[i] = j.uint()
		}
		i++
	}
	return ends
}

// helloText is a ROUTE_HELLO.
type helloText struct {
	Heard []string
	Seqno uint64
}

func (t *helloText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "heard":
			t.Heard = readList(j, (*jsonReader).string)
		case "seqno":
			t.Seqno = j.uint()
		}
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

func (t *advertText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "age_ns":
			t.Age = time.Duration(j.int())
		case "links":
			t.Links = readList(j, readAdvertLink)
		case "origin":
			t.Origin = j.string()
		case "seqno":
			t.Seqno = j.uint()
		}
	}
}

func readAdvertLink(j *jsonReader) (l advertLink) {
	for key := range j.members {
		switch key {
		case "cost_ns":
			l.Cost = time.Duration(j.int())
		case "to":
			l.To = j.string()
		}
	}
	return l
}

// vectorsText is a DISTANCE_VECTOR.
type vectorsText struct{ Routes []vectorText }

type vectorText struct {
	Destination string
	Offered     bool // false: retracted
	Metric      time.Duration
}

func (t *vectorsText) read(j *jsonReader) {
	for key := range j.members {
		if key == "routes" {
			t.Routes = readList(j, readVector)
		}
	}
}

func readVector(j *jsonReader) (t vectorText) {
	for key := range j.members {
		switch key {
		case "destination":
			t.Destination = j.string()
		case "metric_ns":
			t.Offered = j.value.Type == gjson.Number
			t.Metric = time.Duration(j.int())
		}
	}
	return t
}

// syncText is a sync request or its response.
type syncText struct {
	End, Limit, Log, Position, Since uint64
	Chunk                            []string // ids of the records
}

func (t *syncText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "end":
			t.End = j.uint()
		case "limit":
			t.Limit = j.uint()
		case "log":
			t.Log = j.uint()
		case "position":
			t.Position = j.uint()
		case "since":
			t.Since = j.uint()
		case "chunk":
			t.Chunk = readList(j, readID)
		}
	}
}

// bodyText is the payload inside a LIP or HCP message.
type bodyText struct {
	Fact      string // the subject of a response
	Query     string // the subject of a query
	Holds     bool
	ID        string // of the claim
	InReplyTo string
	Decision  string
}

func (t *bodyText) read(j *jsonReader) {
	for key := range j.members {
		if key == "payload" {
			t.readPayload(j)
		}
	}
}

func (t *bodyText) readPayload(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "claims", "conflicts":
			for range j.elements {
				t.Fact += j.string()
			}
		case "statement":
			t.Fact += j.string()
		case "query":
			t.Query = j.string()
		case "holds":
			t.Holds = j.bool()
		case "id":
			t.ID = j.string()
		case "in_reply_to":
			t.InReplyTo = j.string()
		case "decision":
			t.Decision = j.string()
		}
	}
}
