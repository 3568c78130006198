package mesh

import (
	"slices"
	"strconv"

	"meshsim/clock"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// lipVersion is the version of LIP messages, in their field "lip".
const lipVersion = "1.0"

// Types of LIP messages, which are also the types of their envelopes.
const (
	typeLIPFetch    = "LIP_FETCH"
	typeLIPEvidence = "LIP_EVIDENCE"
	typeLIPConflict = "LIP_CONFLICT"
	typeLIPAccept   = "LIP_ACCEPT"
	typeLIPReject   = "LIP_REJECT"

	// typeClaimPending is no LIP message: LIP has none that says so.
	typeClaimPending = "CLAIM_PENDING"
)

// lipExchange is the purpose of a message: its type, and the type of the message that
// it answers, if any.
type lipExchange struct{ typ, inReplyTo string }

// The possible exchanges.
var (
	lipClaim         = lipExchange{typeLIPEvidence, ""}
	lipClaimPending  = lipExchange{typeClaimPending, ""} // received, not decided yet
	lipClaimAccepted = lipExchange{typeLIPAccept, typeLIPEvidence}
	lipClaimRejected = lipExchange{typeLIPReject, typeLIPEvidence} // or dropped

	lipQuery       = lipExchange{typeLIPFetch, ""} // asks for the receiver's view of a statement
	lipConfirms    = lipExchange{typeLIPEvidence, typeLIPFetch}
	lipContradicts = lipExchange{typeLIPConflict, typeLIPFetch}
	lipUnknown     = lipExchange{typeLIPReject, typeLIPFetch}
)

// Reasons of a LIP_REJECT.
const (
	reasonRejected = "rejected" // the claim was judged
	reasonDropped  = "dropped"  // there was no room for it
	reasonUnknown  = "unknown"  // nothing is known of the statement
)

// lipMessage is a LIP message, the payload of an envelope whose signature proves the
// sender:
//
//	{"lip":"1.0","msg_id":"…","payload":{"claims":["f1"],"evidence":["…"],"holds":true,"id":"n3/n5/1"},
//	"receiver":{…},"sender":{…},"source":{"retrieved_at":"…","trust_tier":"medium","uri":"…"},
//	"timestamp":"…","type":"LIP_EVIDENCE"}
//
// A CLAIM_PENDING is only {"id":"n3/n5/1"}.
type lipMessage struct {
	seal
	messageHead
	lipExchange
	facts  *Facts
	reason string // of a LIP_REJECT
	claim  string // id
	statement
	cited citation // LIP_EVIDENCE

	strange string // the statement, if it is no fact of the run: statement.fact is negative
}

// statement asserts that a fact holds, or that it does not.
type statement struct {
	fact  int // index in Facts.All
	holds bool
}

// citation is the source that a claim cites, with its evidence.
type citation struct {
	uri       string // "": none
	tier      Tier   // as rated by the sender; each receiver uses its own table instead
	retrieved clock.Time
	evidence  []byte // the source's signature over the statement; nil: there is none
}

func (l *Claims) send(c *Context, peer sim.NodeID, m lipMessage) {
	m.facts = l.Facts
	if m.typ == typeLIPEvidence || m.typ == typeLIPConflict {
		c.router.noteStatement(l.Facts, m.statement)
	}
	first := len(c.out.Acts)
	c.Send(m.typ, &m, peer)
	if p := c.router.pacer(); p != nil && m.isRequest() {
		p.sent(c, peer, c.out.Acts[first:], m.Size(), awaitedAnswer{id: m.exchangeID(), timed: true})
	}
}

// ClaimID returns the id of the claim that the message makes, or "". The metrics need it to
// recognise retries.
func (m *lipMessage) ClaimID() string {
	if m.lipExchange != lipClaim {
		return ""
	}
	return m.claim
}

// setHead implements headedPayload.
func (m *lipMessage) setHead(h messageHead, buf []byte) []byte {
	m.messageHead = h
	return payload.Finish(m, buf)
}

// AppendJSON implements Payload.
func (m *lipMessage) AppendJSON(b []byte) []byte {
	if m.typ == typeClaimPending {
		b = append(b, `{"id":`...)
		return append(trace.AppendJSONString(b, m.claim), '}')
	}
	b = append(b, `{"lip":"`+lipVersion+`",`...)
	b = m.appendID(b)
	b = append(b, `,"payload":{`...)
	b = m.appendPayload(b)
	b = append(b, `},`...)
	b = m.appendEnds(b)
	b = append(b, `,"source":{"retrieved_at":"`...)
	retrieved := m.cited.retrieved
	if m.cited.uri == "" {
		retrieved = m.created
	}
	b = retrieved.AppendRFC3339(b, m.codec.epoch)
	b = append(b, `","trust_tier":`...)
	b = trace.AppendJSONString(b, m.cited.tier.String())
	b = append(b, `,"uri":`...)
	b = trace.AppendJSONString(b, m.cited.uri)
	b = append(b, `},`...)
	b = m.appendTimestamp(b)
	b = append(b, `,"type":`...)
	b = trace.AppendJSONString(b, m.typ)
	return append(b, '}')
}

// appendPayload appends the members of the payload. LIP names neither the claim nor the
// message that is answered, nor does it deny statements: id, in_reply_to, holds and, where
// a decision stands alone, statement are ours.
func (m *lipMessage) appendPayload(b []byte) []byte {
	fact := m.strange
	if m.fact >= 0 {
		fact = m.facts.All[m.fact].ID
	}
	list := func(key string) {
		b = append(b, `"`+key+`":[`...)
		b = append(trace.AppendJSONString(b, fact), `],`...)
	}
	switch m.typ {
	case typeLIPEvidence:
		list("claims")
		b = append(b, `"evidence":[`...)
		if m.cited.evidence != nil {
			b = appendBase64(b, m.cited.evidence)
		}
		b = append(b, `],`...)
	case typeLIPConflict:
		list("conflicts")
	case typeLIPAccept:
		b = append(b, `"decision":"accept",`...)
	case typeLIPReject:
		b = append(b, `"decision":"reject",`...)
	}
	b = append(b, `"holds":`...)
	b = strconv.AppendBool(b, m.holds)
	b = append(b, `,"id":`...)
	b = trace.AppendJSONString(b, m.claim)
	if m.inReplyTo != "" {
		b = append(b, `,"in_reply_to":`...)
		b = trace.AppendJSONString(b, m.inReplyTo)
	}
	switch m.typ {
	case typeLIPFetch:
		b = append(b, `,"query":`...)
		return trace.AppendJSONString(b, fact)
	case typeLIPReject:
		b = append(b, `,"reason":`...)
		b = trace.AppendJSONString(b, m.reason)
		fallthrough
	case typeLIPAccept:
		b = append(b, `,"statement":`...)
		b = trace.AppendJSONString(b, fact)
	}
	return b
}

// source returns the source with a URI, or nil if it is not in the table.
func (f *Facts) source(uri string) *Source {
	i := slices.IndexFunc(f.Sources, func(s Source) bool { return s.URI == uri })
	if i < 0 {
		return nil
	}
	return &f.Sources[i]
}

// tier returns the tier of a source by its URI.
func (f *Facts) tier(uri string) Tier {
	if s := f.source(uri); s != nil {
		return s.Tier
	}
	return TierUnknown
}

// evidence returns a source's signature over a statement, or nil if the source does not
// make it.
func (f *Facts) evidence(s *Source, of statement) []byte {
	if _, says := slices.BinarySearch(s.Says, of.fact); !says || !of.holds {
		return nil
	}
	return s.Key.sign(f.evidenceText(s, of))
}

// proves reports whether the evidence of a citation is its source's signature over
// exactly this statement.
func (f *Facts) proves(c *citation, of statement) bool {
	s := f.source(c.uri)
	return s != nil && s.Key.verify(f.evidenceText(s, of), c.evidence)
}

// evidenceText returns what a source signs: uri|statement|holds.
func (f *Facts) evidenceText(s *Source, of statement) []byte {
	return strconv.AppendBool([]byte(s.URI+"|"+f.All[of.fact].ID+"|"), of.holds)
}

// credible reports whether sources of this tier are believed: medium or high.
func (t Tier) credible() bool { return t == TierMedium || t == TierHigh }
