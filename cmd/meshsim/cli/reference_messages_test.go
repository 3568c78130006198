package cli

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
)

func messagePage(t *testing.T) string {
	p := newPage(t, "Message types", "These values of an envelope's `type` belong to the built-in "+
		"[protocols](../spec/protocols.md). A node that does not run the protocol drops them as `unknown_type`. "+
		"All other types belong to applications, as does `FLOOD_ACK` unless the strategy is `managed_flood`. "+
		"The [JSON Schemas](../../mesh/schema) define the payloads.")
	p.table("type", "protocol", "sent by", "purpose")
	for _, m := range mesh.MessageTypes() {
		sender := "nodes"
		if m.Request {
			sender = "applications"
		}
		p.row(code(m.Name), m.Protocol, sender, m.Doc)
	}
	return p.String()
}

// object is a JSON object.
type object = map[string]any

// messageSchema returns the JSON Schema that says which payload belongs to which message
// type.
func messageSchema(t *testing.T) string {
	var all []any
	for _, m := range mesh.MessageTypes() {
		if mesh.WireType(m.Name) != m.Name {
			continue // it has the row of another type
		}
		payload := object{"$ref": m.Payload}
		if strings.HasPrefix(m.Payload, "{") {
			var example object
			require.NoError(t, json.Unmarshal([]byte(m.Payload), &example), m.Name)
			full := maps.Clone(example)
			maps.Copy(full, msgtype.Optional[m.Name])
			payload = schemaOf(t, example, full)
		}
		payload["description"] = m.Doc
		all = append(all, object{"if": object{"properties": object{"type": object{"const": m.Name}}}, "then": object{"properties": object{"payload": payload}}})
	}
	text, err := json.MarshalIndent(object{
		"$schema": "https://json-schema.org/draft/2020-12/schema", "$id": "messages.schema.json", "title": "Payloads of protocols, by message type",
		"$comment": "Generated from internal/protocol/msgtype/table.go by go test ./cmd/meshsim/cli -run Reference -update", "allOf": all,
	}, "", "  ")
	require.NoError(t, err)
	return string(text) + "\n"
}

// schemaOf returns the schema that all these examples of a value match. A key is required
// if they all have it.
func schemaOf(t *testing.T, examples ...any) object {
	require.NotEmpty(t, examples, "an array in an example needs an element")
	switch examples[0].(type) {
	case nil:
		return object{"type": "null"}
	case string:
		return object{"type": "string"}
	case float64:
		return object{"type": "integer"}
	case bool:
		return object{"type": "boolean"}
	case []any:
		var elements []any
		for _, e := range examples {
			elements = append(elements, e.([]any)...)
		}
		return object{"type": "array", "items": schemaOf(t, elements...)}
	}
	values := map[string][]any{}
	for _, e := range examples {
		for key, value := range e.(object) {
			values[key] = append(values[key], value)
		}
	}
	properties, required := object{}, []string{}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		properties[key] = schemaOf(t, values[key]...)
		if len(values[key]) == len(examples) {
			required = append(required, key)
		}
	}
	return object{"type": "object", "additionalProperties": false, "required": required, "properties": properties}
}
