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
	delete(types, FloodAck)
	return types, names
}()

// Lookup returns the row of a type, or nil if applications may use the name for a type of their own.
func Lookup(name string) *Type { return byName[name] }

// Of returns the names of a protocol's types. The caller must not modify them.
func Of(protocol string) []string { return byProtocol[protocol] }

// AnswerTo returns the type that answers a request, or "" if a protocol's type has no answer.
func AnswerTo(name string) string {
	if t := Lookup(name); t != nil {
		return t.Answer
	}
	return name + ReplySuffix
}

// IsAnswer reports whether a type answers the requests of a protocol or an application.
func IsAnswer(name string) bool {
	return strings.HasSuffix(name, ReplySuffix) || slices.ContainsFunc(All, func(t Type) bool { return t.Answer != "" && t.Answer == name })
}
