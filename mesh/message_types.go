package mesh

import "meshsim/internal/protocol/msgtype"

// MessageType describes a message type of a protocol. All other types belong to the
// application.
type MessageType struct {
	Name     string // in traces and expectations; WireType has the one on the wire
	Protocol string // that handles it
	// Payload is an example, from which the JSON Schema is derived, or the schema in the
	// folder mesh/schema. Keys that are missing in one of several elements are optional.
	Payload string
	Doc     string // what the message does, in Markdown
	Request bool   // applications may send it, and the protocol answers
}

// MessageTypes returns the message types of all protocols.
func MessageTypes() (all []MessageType) {
	for _, t := range msgtype.All {
		all = append(all, MessageType{t.Name, t.Protocol, t.Payload, t.Doc, t.Request})
	}
	return all
}

// IsProtocolType reports whether a message type belongs to a protocol. Nodes that don't
// speak the protocol refuse it. The exception is FLOOD_ACK, which they deliver to the application.
func IsProtocolType(typ string) bool { return msgtype.Lookup(typ) != nil }

// RequestTo returns the protocol that answers messages of a type when applications send
// them, such as "HCP"; "" if there is none.
func RequestTo(typ string) string {
	if m := msgtype.Lookup(typ); m != nil && m.Request {
		return m.Protocol
	}
	return ""
}

// ForApplications reports whether applications may always send messages of a type: one of their
// own, or a request to a protocol. Nodes refuse other types if they don't come from the
// protocol; see IsProtocolType for the exception.
func ForApplications(typ string) bool { return !IsProtocolType(typ) || RequestTo(typ) != "" }
