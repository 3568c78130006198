package explain

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"meshsim/mesh"
	"meshsim/rtt"
	"meshsim/trace"
)

// agentMessage is a message between agents, of CIP or LIP. It has only the fields that
// explanations need.
type agentMessage struct {
	Type   string `json:"type"`
	LIP    string `json:"lip"` // its version; "": a CIP message
	Sender struct {
		ID string `json:"agent_id"`
	} `json:"sender"`
	Source struct {
		URI string `json:"uri"`
	} `json:"source"`
	Payload agentPayload `json:"payload"`
}

// agentPayload has the payload fields of all types.
type agentPayload struct {
	Fact struct { // FACT_PROPOSE
		Statement string `json:"statement"`
	} `json:"fact"`
	Statement string        `json:"statement"` // answers to it, LIP_REJECT
	Claims    []string      `json:"claims"`    // LIP_EVIDENCE
	Conflicts []string      `json:"conflicts"` // LIP_CONFLICT
	Holds     *bool         `json:"holds"`
	Reason    string        `json:"reason"`
	Notes     string        `json:"notes"` // FACT_REJECT: the reason
	RelayOf   *agentMessage `json:"relay_of"`
	Goal      string        `json:"goal"`
	Topic     string        `json:"topic"`
	InReplyTo string        `json:"in_reply_to"` // LIP: the message type answered
}

// parseAgentMessage reads a payload. It returns the zero message if that is none.
func parseAgentMessage(p mesh.Payload) (l agentMessage) {
	if p == nil || json.Unmarshal(p.AppendJSON(nil), &l) != nil {
		return agentMessage{}
	}
	return l
}

// fact returns the id of the fact that the message is about.
func (p *agentPayload) fact() string {
	for _, id := range append(append([]string{p.Fact.Statement}, p.Claims...), p.Conflicts...) {
		if id != "" {
			return id
		}
	}
	return p.Statement
}

// statement returns the statement about a fact, quoted; "" if there is none.
func (p *agentPayload) statement() string {
	if p.Holds == nil {
		return ""
	}
	return quoteFact(p.fact(), *p.Holds)
}

// quoteFact returns the statement that a fact holds, or that it does not.
func quoteFact(fact string, holds bool) string {
	if !holds {
		fact = "not " + fact
	}
	return strconv.Quote(fact)
}

// describe puts the message into words.
func (l *agentMessage) describe(sender string) string {
	p := &l.Payload
	switch {
	case l.LIP != "":
		return l.describeClaim(sender)
	case p.RelayOf != nil:
		return fmt.Sprintf("%s forwards evidence: %s", sender, p.RelayOf.describe(p.RelayOf.Sender.ID))
	case l.Type == "FACT_PROPOSE":
		return fmt.Sprintf("%s states %s", sender, p.statement())
	case l.Type == "FACT_CONFIRM":
		return fmt.Sprintf("%s confirms %s", sender, p.statement())
	case l.Type == "FACT_CHALLENGE" && p.Holds != nil:
		return fmt.Sprintf("%s disagrees and states %s", sender, p.statement())
	case strings.HasPrefix(l.Type, "FACT_"):
		return fmt.Sprintf("%s has no opinion on %q: %s", sender, p.fact(), p.Reason+p.Notes)
	case p.Goal == "introduce":
		return fmt.Sprintf("%s introduces %s", sender, p.Topic)
	case p.Goal == "warn":
		return fmt.Sprintf("%s warns about %s", sender, p.Topic)
	}
	return sender + " sends a message"
}

// describeClaim puts a message about a claim into words.
func (l *agentMessage) describeClaim(sender string) string {
	what := l.Payload.statement()
	switch l.Type + " " + l.Payload.InReplyTo {
	case "LIP_EVIDENCE ":
		return fmt.Sprintf("%s claims %s%s", sender, what, citation(l.Source.URI))
	case "LIP_EVIDENCE LIP_FETCH", "LIP_CONFLICT LIP_FETCH":
		return fmt.Sprintf("%s answers %s", sender, what)
	case "LIP_REJECT LIP_FETCH":
		return fmt.Sprintf("%s knows nothing about %s", sender, what)
	}
	return sender + " sends a message"
}

// citation names the source, if there is one.
func citation(uri string) string {
	if uri == "" {
		return ""
	}
	return ", citing " + uri
}

// describeDelivery describes the arrival of a message: its content, path and latency.
func (b *nodeObserver) describeDelivery(e *trace.Event) string {
	m, way := b.messageOf(e), b.list(e.Path, " → ")
	if e.Kind == trace.SessionDeliver {
		way = "a session"
	}
	return fmt.Sprintf("%s (%s over %s in %v)", m.describe(b.name(senderOf(e))), e.Type, way, e.Latency)
}

// messageOf returns what a delivered message says, or the zero message if that is unknown.
func (b *nodeObserver) messageOf(e *trace.Event) agentMessage {
	if e.Kind == trace.SessionDeliver {
		return b.inSessions[e.ID.String()]
	}
	return parseAgentMessage(b.payloads[e.ID])
}

// notePayload keeps what an envelope says. A session's segment says what the message inside it does.
func (b *nodeObserver) notePayload(e *mesh.Envelope) {
	var segment struct {
		Message struct {
			ID      string
			Payload agentMessage
		}
	}
	if e.Type != rtt.Data.String() {
		b.payloads[e.ID] = e.Payload
	} else if json.Unmarshal(e.Payload.AppendJSON(nil), &segment) == nil && segment.Message.Payload.Type != "" {
		b.inSessions[segment.Message.ID] = segment.Message.Payload
	}
}
