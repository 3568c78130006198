package mesh

import (
	"encoding/base64"

	"meshsim/mesh/internal/payload"
	"meshsim/trace"
	"meshsim/trust"
)

// Some types and levels have other names on the wire than in traces, expectations and
// Go: those of the Web4 protocols, whose programs read the messages.

// WireType returns the name of a message type on the wire.
func WireType(typ string) string {
	if typ == typeHelloAck {
		return typeCIPHello // an answer is another HELLO
	}
	return typ
}

// isHelloAck reports whether the payload of a HELLO answers another one.
func isHelloAck(p payload.Object) bool {
	return p.Has("answer") || p.Has("in_reply_to") || p.Text("handshake") == "ack"
}

// wireLevels are the names of trust levels in CIP messages.
var wireLevels = [...]string{trust.Unknown: "untrusted", trust.Probing: "probing", trust.Trusted: "trusted", trust.Blocked: "blacklisted"}

// wireGoals are the goals of an INTENT that have another name on the wire.
var wireGoals = map[string]string{goalMeet: "ask"}

// wireGoal returns the name of a goal on the wire.
func wireGoal(goal string) string {
	if name, ok := wireGoals[goal]; ok {
		return name
	}
	return goal
}

// appendBase64 appends bytes as a JSON string in base64.
func appendBase64(b, raw []byte) []byte {
	b = append(b, '"')
	b = base64.StdEncoding.AppendEncode(b, raw)
	return append(b, '"')
}

// appendUUID appends an id as a JSON string.
func appendUUID(b []byte, id trace.EnvelopeID) []byte {
	b = append(b, '"')
	b, _ = id.AppendText(b)
	return append(b, '"')
}

// asID returns the token as the id of a message: a UUID of version 4.
func (t token) asID() token {
	t[6] = t[6]&0x0f | 0x40
	t[8] = t[8]&0x3f | 0x80
	return t
}
