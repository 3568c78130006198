package campaign

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strings"
	"sync"

	"github.com/tidwall/gjson"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// form tells messages of a type apart that have other members, or other lengths of lists. The rule
// encoding reads the first message of each form in a run.
type form struct {
	typ    string
	commas int
}

// mostCommas is more than a message has without a long list.
const mostCommas = 32

// encoding checks how messages are written: docs/protocols.md, "Envelope" and "Handshake".
func encoding(r *record) *objection {
	read := map[form]bool{}
	return r.follow(func(e *trace.Event) *objection {
		to, ok := says(e)
		if !ok && e.Kind != trace.EnvelopeSent { // segments with data, too
			return nil
		}
		if e.ID[6]>>4 != 4 || e.ID[8]>>6 != 2 {
			return object(e, "the id of a message is no UUID of version 4")
		}
		p := r.payloadOf(e)
		if !p.builtIn {
			return nil
		}
		if e.Flow.Name == "" && !mesh.ForApplications(e.Type) && e.Type != "RTT_DATA" && e.Size != int64(len(p.text)) {
			return object(e, "a %s of %s has the size %d, and its payload has %d bytes", e.Type, r.name(e.Node), e.Size, len(p.text))
		}
		f := form{e.Type, min(strings.Count(p.text, ","), mostCommas)}
		if read[f] {
			return nil
		}
		read[f] = true
		if !gjson.Valid(p.text) {
			return object(e, "the payload of a %s of %s is no JSON: %s", e.Type, r.name(e.Node), p.text)
		}
		text := gjson.Parse(p.text)
		if what := cmp.Or(unsorted(text), missingMember(e.Type, text), r.untrueHead(e, to, text)); what != "" {
			return object(e, "a %s of %s %s", e.Type, r.name(e.Node), what)
		}
		return nil
	})
}

// unsorted names a member that is not in the order of canonical JSON, or returns "".
func unsorted(v gjson.Result) string {
	if v.Type != gjson.JSON {
		return ""
	}
	last := ""
	for key, member := range v.ForEach {
		if last != "" && key.Str <= last {
			return fmt.Sprintf("has the member %q after %q", key.Str, last)
		}
		if what := unsorted(member); what != "" {
			return what
		}
		last = key.Str
	}
	return ""
}

// members lists what each type of message must have: the members of its example, or those
// that all messages of its protocol have and those of the type.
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
	}
	all := map[string][]string{}
	for _, t := range mesh.MessageTypes() {
		if !strings.HasPrefix(t.Payload, "{") {
			all[t.Name] = strings.Fields(ofProtocol[t.Protocol] + " " + ofType[t.Name])
			continue
		}
		for key := range gjson.Parse(t.Payload).ForEach {
			all[t.Name] = append(all[t.Name], key.Str)
		}
	}
	return all
})

func missingMember(typ string, text gjson.Result) string {
	for _, path := range members()[typ] {
		if !text.Get(path).Exists() {
			return "lacks the member " + path
		}
	}
	return ""
}

// untrueHead compares what a CIP message says of itself with the event that sends it.
func (r *record) untrueHead(e *trace.Event, to sim.NodeID, text gjson.Result) string {
	said := r.cip(e)
	if said == nil {
		return ""
	}
	key, _ := base64.StdEncoding.DecodeString(text.Get("sender.pubkey").Str)
	switch {
	case said.sender != e.Node || text.Get("receiver.agent_id").Str != r.name(to):
		return "names another sender or receiver"
	case said.fingerprint != fmt.Sprintf("%x", sha256.Sum256(key)):
		return "has a fingerprint that is not the SHA-256 of its key"
	case said.timestamp != e.T && r.steady(e.Node):
		return fmt.Sprintf("has the timestamp %v", said.timestamp)
	}
	return ""
}
