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

	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/selfcheck/cipmodel"
	"meshsim/trace"
)

// form distinguishes messages of one type that have different members or list lengths. The encoding
// rule examines the members of only the first message of each form in a run.
type form struct {
	typ, variant string
	commas       int32
}

// mostCommas exceeds the number of commas in any message without a long list.
const mostCommas = 32

// encoding checks the wire format of messages. See docs/spec/protocols.md, "Envelope" and "Handshake".
func encoding(r *replay) *finding {
	read, sent := map[form]bool{}, make([]*trace.Event, r.Index.Envelopes())
	return r.followHonest(record.Kinds(trace.EnvelopeSent, trace.SessionOffer), func(e *trace.Event) *finding {
		report := func(rule, format string, args ...any) *finding {
			return record.Violation(rule, e, "the %s from %s %s", e.Type, r.Name(e.Node), fmt.Sprintf(format, args...))
		}
		first, p := &sent[r.Index.Briefs[e.Seq-1].Envelope], r.PayloadOf(e)
		switch {
		case e.ID[6]>>4 != 4 || e.ID[8]>>6 != 2:
			return report("E1", "has an id that is not a version 4 UUID")
		case *first != nil:
			return report("E1", "has the id of an earlier message").Since(*first)
		}
		if *first = e; !p.BuiltIn {
			return nil
		}
		f := form{typ: e.Type, commas: min(p.Commas, mostCommas)}
		if said := r.cip(e); said != nil {
			f.variant = cmp.Or(said.Goal, said.reason)
			if to, _ := record.Says(e); said.Sender != e.Node || said.Receiver != to {
				return report("H21", "to %s names %s as its sender and %s as its receiver", r.Name(to), r.Name(said.Sender), r.Name(said.Receiver))
			} else if now := r.LocalTime(e); said.Timestamp != now {
				return report("H21", "has the timestamp %v; expected: %v", said.Timestamp, now)
			}
		}
		if !read[f] {
			read[f] = true
			if rule, flaw := r.malformed(e, f); flaw != "" {
				return report(rule, "%s", flaw)
			}
		}
		ownSize := e.Type == "RTT_DATA" || e.Type == "FLOOD_ACK" // the models of their protocols check these
		if e.Size != int64(len(p.Text)) && e.Flow.Name == "" && !ownSize && !mesh.ForApplications(e.Type) {
			return report("E5", "has size %d, but its payload has %d bytes", e.Size, len(p.Text))
		}
		return nil
	})
}

// malformed describes a flaw in the members of a message, or returns "".
func (r *replay) malformed(e *trace.Event, f form) (rule, flaw string) {
	p := r.PayloadOf(e)
	if !gjson.Valid(p.Text) || gjson.Get(p.Text, "@ugly").Raw != p.Text {
		return "E4", "is not JSON without white space: " + p.Text
	}
	text := gjson.Parse(p.Text)
	if flaw = unsorted(text); flaw != "" {
		return "E4", flaw
	}
	if flaw = misfit(text, f); flaw != "" || !p.IsCIP {
		return "W2", flaw
	}
	key, _ := base64.StdEncoding.DecodeString(text.Get("sender.pubkey").Str)
	capabilities := fmt.Sprint(r.Mesh.Nodes[e.Node].Capabilities)
	for _, m := range [][2]string{
		{"cip", "1.0"}, {"type", strings.TrimSuffix(e.Type, "_ACK")}, {"sign.algo", r.Scenario.Wire.Signatures}, {"payload.protocols", "[cip/1.0]"},
		{"sender.fingerprint", fmt.Sprintf("%x", sha256.Sum256(key))}, {"sender.capabilities", capabilities}, {"payload.capabilities", capabilities},
	} {
		if v := text.Get(m[0]); v.Exists() && fmt.Sprint(v.Value()) != m[1] {
			return "H21", fmt.Sprintf("has %s = %s; expected: %s", m[0], v.Raw, m[1])
		}
	}
	if unsigned, forged, _ := cipmodel.ExamineSignature(p.Text); unsigned || forged {
		return "H14", "has a wrong signature"
	}
	return "", ""
}

// unsorted describes a member that violates the key order of canonical JSON, or returns "".
func unsorted(v gjson.Result) string {
	if v.Type != gjson.JSON {
		return ""
	}
	before := ""
	for key, value := range v.ForEach {
		if before != "" && key.Str <= before {
			return fmt.Sprintf("has the member %q after %q", key.Str, before)
		}
		if flaw := unsorted(value); flaw != "" {
			return flaw
		}
		before = key.Str
	}
	return ""
}

// members lists the required members of each message type. They come from the type's example
// payload if it has one, and otherwise from the tables for its protocol and type.
var members = sync.OnceValue(func() map[string][]string {
	ofProtocol := map[string]string{
		"CIP": "cip msg_id type timestamp sender.pubkey sender.fingerprint sender.capabilities receiver.fingerprint trust.sender_view state.presence state.lri payload sign.algo sign.signature",
		"RTT": "ack attempt credit echo number sack from.fingerprint from.incarnation to.fingerprint to.incarnation",
		"LIP": "lip msg_id type timestamp sender receiver source payload",
		"HCP": "hcp msg_id type timestamp sender receiver state payload",
	}
	const answer = "payload.fact_ref payload.statement payload.version payload.incarnation "
	ofType := map[string]string{
		"HELLO":          "payload.session_nonce payload.challenge payload.protocols payload.capabilities payload.incarnation",
		"HELLO_ACK":      "payload.answer payload.in_reply_to payload.session_nonce payload.challenge payload.incarnation",
		"STATE_UPDATE":   "payload.in_reply_to payload.presence payload.lri",
		"INTENT":         "payload.goal payload.topic payload.priority",
		"DECISION_SHARE": "payload.decision.choice payload.in_reply_to payload.retry_after",
		"FACT_PROPOSE":   "payload.fact.statement payload.fact.domain payload.fact.confidence payload.holds payload.proposal payload.version payload.incarnation",
		"FACT_CONFIRM":   answer + "payload.decision payload.holds",
		"FACT_CHALLENGE": answer + "payload.reason",
		"FACT_REJECT":    answer + "payload.decision payload.notes",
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

// variantMembers lists the further members of the forms whose variant is a goal or a reason.
var variantMembers = map[string]string{
	"introduce": "payload.fingerprint payload.nonce payload.expires payload.hops",
	"warn":      "payload.fingerprint payload.nonce",
	"conflict":  "payload.holds",
}

// misfit describes a member that the message lacks, or one that a CIP payload must not have, or returns "".
func misfit(text gjson.Result, f form) string {
	required := slices.Concat(members()[f.typ], strings.Fields(variantMembers[f.variant]))
	if f.typ == "RTT_DATA" && (text.Get("offset").Exists() || text.Get("more").Exists()) { // a fragment
		required = slices.Concat(members()["RTT_ACK"], strings.Fields("channel index seq size message.id offset more"))
	}
	for _, path := range required {
		if !text.Get(path).Exists() {
			return "lacks the member " + path
		}
	}
	if !text.Get("cip").Exists() {
		return ""
	}
	optional := map[string]string{"STATE_UPDATE": "answer", "FACT_PROPOSE": "relay_of", "INTENT": "proof"}[f.typ]
	for key := range text.Get("payload").ForEach {
		covers := func(path string) bool { return strings.HasPrefix(path+".", "payload."+key.Str+".") }
		if key.Str != optional && !slices.ContainsFunc(required, covers) {
			return "has the extra member payload." + key.Str
		}
	}
	return ""
}
