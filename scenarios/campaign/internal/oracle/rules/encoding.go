package rules

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/tidwall/gjson"

	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// form distinguishes messages of one type that have different members or list lengths. The encoding
// rule parses only the first message of each form in a run.
type form struct {
	typ    string
	commas int32
}

// mostCommas exceeds the number of commas in any message without a long list.
const mostCommas = 32

// encoding checks the wire format of messages. See docs/protocols.md, "Envelope" and "Handshake".
func encoding(r *replay) *finding {
	read, outline := map[form]bool{}, outline{}
	return r.followHonest(record.Kinds(trace.EnvelopeSent, trace.SessionOffer), func(e *trace.Event) *finding {
		if e.ID[6]>>4 != 4 || e.ID[8]>>6 != 2 {
			return object(e, "a message id is not a version 4 UUID")
		}
		p := r.PayloadOf(e)
		if !p.BuiltIn {
			return nil
		}
		if e.Size != int64(len(p.Text)) && e.Flow.Name == "" && e.Type != "RTT_DATA" && !mesh.ForApplications(e.Type) {
			return object(e, "a %s from %s has size %d, but its payload has %d bytes", e.Type, r.Name(e.Node), e.Size, len(p.Text))
		}
		f := form{e.Type, min(p.Commas, mostCommas)}
		if read[f] {
			return nil
		}
		read[f] = true
		if !gjson.Valid(p.Text) {
			return object(e, "the payload of a %s from %s is not valid JSON: %s", e.Type, r.Name(e.Node), p.Text)
		}
		outline = outline[:0].add(r.readerOf(p), topLevel)
		if what := cmp.Or(outline.unsorted(), outline.missing(e.Type), r.untrueHead(e, outline)); what != "" {
			return object(e, "a %s from %s %s", e.Type, r.Name(e.Node), what)
		}
		return nil
	})
}

// outline lists the members of all objects in a message, in source order.
type outline []member

type member struct {
	key    string
	before string // the previous key in the same object
	value  string // if it is a string
	within int    // index of the parent member
}

// Values of member.within for objects that have no parent member.
const (
	topLevel = -1
	inList   = -2
)

// add appends all members within the next value.
func (o outline) add(j *jsonReader, within int) outline {
	switch {
	case j.value.IsObject():
		before := ""
		for key := range j.members {
			o = append(o, member{key: key, before: before, within: within})
			o, before = o.add(j, len(o)-1), key
		}
	case j.value.IsArray():
		for range j.elements {
			o = o.add(j, inList)
		}
	case within >= 0:
		o[within].value = j.string()
	}
	return o
}

// find returns the member at a path such as sender.pubkey.
func (o outline) find(path string) (m member, found bool) {
	at := topLevel
	for key := range strings.SplitSeq(path, ".") {
		within := at
		for at++; at < len(o) && (o[at].within != within || o[at].key != key); {
			at++
		}
		if at == len(o) {
			return member{}, false
		}
	}
	return o[at], true
}

// unsorted describes a member that violates the key order of canonical JSON, or returns "".
func (o outline) unsorted() string {
	for _, m := range o {
		if m.before != "" && m.key <= m.before {
			return fmt.Sprintf("has the member %q after %q", m.key, m.before)
		}
	}
	return ""
}

// members lists the required members of each message type. They come from the type's example
// payload if it has one, and otherwise from the tables for its protocol and type.
var members = sync.OnceValue(func() map[string][]string {
	ofProtocol := map[string]string{
		"CIP": "cip msg_id type timestamp sender.capabilities receiver.fingerprint trust.sender_view state.presence state.lri payload sign.algo sign.signature",
		"RTT": "ack attempt credit echo number sack from.fingerprint from.incarnation to.fingerprint to.incarnation",
		"LIP": "lip msg_id type timestamp sender receiver source payload",
		"HCP": "hcp msg_id type timestamp sender receiver state payload",
	}
	ofType := map[string]string{
		"HELLO":          "payload.session_nonce payload.challenge payload.protocols payload.capabilities payload.incarnation",
		"HELLO_ACK":      "payload.answer payload.in_reply_to payload.session_nonce payload.challenge payload.incarnation",
		"STATE_UPDATE":   "payload.in_reply_to payload.presence payload.lri",
		"INTENT":         "payload.goal payload.topic payload.priority",
		"DECISION_SHARE": "payload.decision.choice payload.in_reply_to payload.retry_after",
		"FACT_PROPOSE":   "payload.fact.statement payload.fact.domain payload.fact.confidence payload.holds payload.version payload.incarnation",
		"FACT_CONFIRM":   "payload.fact_ref payload.decision payload.holds payload.incarnation",
		"FACT_CHALLENGE": "payload.fact_ref payload.reason payload.incarnation",
		"FACT_REJECT":    "payload.fact_ref payload.decision payload.notes",
		"RTT_DATA":       "channel index seq size message.id message.type message.payload",
		"RTT_CLOSE":      "final reason",
		"STORE_OFFER":    "messages seqno",
		"STORE_WANT":     "",
		"STORE_TABLE":    "predictabilities seqno",
	}
	all := map[string][]string{}
	for _, t := range mesh.MessageTypes() {
		if _, listed := ofType[t.Name]; listed || !strings.HasPrefix(t.Payload, "{") {
			all[t.Name] = strings.Fields(ofProtocol[t.Protocol] + " " + ofType[t.Name])
			continue
		}
		for key := range gjson.Parse(t.Payload).ForEach {
			all[t.Name] = append(all[t.Name], key.Str)
		}
	}
	return all
})

// missing describes a required member that the message lacks, or returns "".
func (o outline) missing(typ string) string {
	required := members()[typ]
	if _, fragment := o.find("offset"); fragment && typ == "RTT_DATA" {
		required = slices.Concat(members()["RTT_ACK"], strings.Fields("channel index seq size message.id more"))
	}
	for _, path := range required {
		if _, found := o.find(path); !found {
			return "lacks the member " + path
		}
	}
	return ""
}

// untrueHead checks the header of a CIP message against the event that sends it.
func (r *replay) untrueHead(e *trace.Event, o outline) string {
	said := r.cip(e)
	if said == nil {
		return ""
	}
	to, _ := record.Says(e)
	pubkey, _ := o.find("sender.pubkey")
	receiver, _ := o.find("receiver.agent_id")
	key, _ := base64.StdEncoding.DecodeString(pubkey.value)
	switch {
	case said.sender != e.Node || receiver.value != r.Name(to):
		return "names the wrong sender or receiver"
	case said.fingerprint != fmt.Sprintf("%x", sha256.Sum256(key)):
		return "has a fingerprint that is not the SHA-256 of its key"
	case said.timestamp != e.T && r.Steady(e.Node):
		return fmt.Sprintf("has the timestamp %v", said.timestamp)
	}
	return ""
}
