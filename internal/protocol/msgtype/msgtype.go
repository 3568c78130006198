package msgtype

import (
	"slices"
	"strings"
)

// Type is a row of the table. All fields but Answer are those of mesh.MessageType.
type Type struct {
	Name, Protocol, Payload, Doc string
	Request                      bool

	// Answer is the type of the response to a request. The response must carry the request's
	// flow and number, by which the metrics pair them. It is empty if there is no such
	// response, as in HCP.
	Answer string
}

// ReplySuffix is appended to the type of an application's request to form that of its answer.
const ReplySuffix = "_REPLY"

var byName, byProtocol = func() (map[string]*Type, map[string][]string) {
	types, names := map[string]*Type{}, map[string][]string{}
	for i, t := range All {
		types[t.Name], names[t.Protocol] = &All[i], append(names[t.Protocol], t.Name)
	}
	return types, names
}()

// Lookup returns the row of a type, or nil if the type belongs to applications.
func Lookup(name string) *Type { return byName[name] }

// Reserved reports whether a type belongs to a protocol even on nodes that don't run that protocol.
func Reserved(name string) bool { return name != FloodAck && Lookup(name) != nil }

// Sendable reports whether a type is either not reserved or a request to a protocol.
func Sendable(name string) bool { return !Reserved(name) || Lookup(name).Request }

// Of returns the names of a protocol's types. The caller must not modify them.
func Of(protocol string) []string { return byProtocol[protocol] }

// AnswerTo returns the type that answers a request, or "" if a protocol's type has no answer.
func AnswerTo(name string) string {
	if Reserved(name) {
		return Lookup(name).Answer
	}
	return name + ReplySuffix
}

// IsAnswer reports whether a type answers the requests of a protocol or an application.
func IsAnswer(name string) bool {
	return strings.HasSuffix(name, ReplySuffix) || slices.ContainsFunc(All, func(t Type) bool { return t.Answer != "" && t.Answer == name })
}

// IsStatement reports whether a message of this type can contain a lie.
func IsStatement(name string) bool {
	switch name {
	case "FACT_PROPOSE", "FACT_CONFIRM", "FACT_CHALLENGE", "LIP_EVIDENCE", "LIP_CONFLICT":
		return true
	}
	return false
}
