package schema

import (
	"bytes"
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strings"
)

// SchemaFile is the name that new scenarios give for the file with JSONSchema.
const SchemaFile = "scenario.schema.json"

// node is a JSON Schema or a part of one.
type node = map[string]any

// JSONSchema returns the language as a JSON Schema, from which editors complete keys and
// report misspelt ones. It is of draft 4, the only one that Taplo reads. Where keys depend
// on a kind, it allows those of every kind. Each enum has only the standard spellings.
func JSONSchema() []byte { return encodeSchema(rootNode()) }

// JSONSchemaAllSpellings is JSONSchema, but also accepts names such as "Link-State", as scenarios do.
func JSONSchemaAllSpellings() []byte {
	root := rootNode()
	allowSpellings(root)
	return encodeSchema(root)
}

const schemaTitle = "meshsim scenario"

// IsOutdatedJSONSchema reports whether a file holds a schema of meshsim other than the current ones. Its layout doesn't matter.
func IsOutdatedJSONSchema(text []byte) bool {
	var stored node
	if json.Unmarshal(text, &stored) != nil || stored["title"] != schemaTitle {
		return false
	}
	canonical := encodeSchema(stored)
	return !bytes.Equal(canonical, JSONSchema()) && !bytes.Equal(canonical, JSONSchemaAllSpellings())
}

// allowSpellings adds a pattern as an alternative to each enum, from which editors still complete names.
func allowSpellings(n node) {
	children, _ := n["anyOf"].([]node)
	for _, child := range children {
		allowSpellings(child)
	}
	for key, value := range n {
		if child, ok := value.(node); ok && key != "patternProperties" { // it shares its nodes with properties
			allowSpellings(child)
		}
	}
	if names, ok := n["enum"].([]string); ok {
		delete(n, "enum")
		n["anyOf"] = []node{{"enum": names}, {"type": "string", "pattern": namePattern(names...)}}
	}
}

func rootNode() node {
	root := tableNode(TypeOfScenario)
	root["$schema"] = "http://json-schema.org/draft-04/schema#"
	root["title"] = schemaTitle
	delete(root, "required") // an included file may have these keys, also those of a table
	for _, p := range root["properties"].(node) {
		delete(p.(node), "required")
	}
	return root
}

func encodeSchema(root node) []byte {
	text, err := json.MarshalIndent(root, "", " ")
	if err != nil {
		panic(err) // only of values that JSON lacks
	}
	return append(text, '\n')
}

// tableNode describes a table.
func tableNode(t reflect.Type) node {
	properties, required := node{}, []string{}
	for i := range Schemas[t].Fields {
		f := Schemas[t].Fields[i]
		properties[f.Key] = f.node()
		if f.Required {
			required = append(required, f.Key)
		}
		if f.Kind {
			addKinds(properties, f.Type)
		}
	}
	n := node{"type": "object", "properties": properties, "additionalProperties": false}
	if len(required) > 0 {
		n["required"] = required
	}
	return n
}

// addKinds adds the keys of all kinds. A key with several meanings may have any of them.
func addKinds(properties node, of reflect.Type) {
	for _, row := range Kinds[of] {
		s := Schemas[reflect.TypeOf(row.Zero)]
		for i := range s.Fields {
			f := s.Fields[i]
			own := f.node()
			own["description"] = row.Name + ": " + f.Doc
			switch before := properties[f.Key].(type) {
			case nil:
				properties[f.Key] = node{"anyOf": []node{own}, "description": own["description"]}
			case node:
				if others, ok := before["anyOf"].([]node); ok {
					before["anyOf"] = append(others, own)
					before["description"] = before["description"].(string) + "\n" + own["description"].(string)
				}
			}
		}
	}
}

// node describes the values of the field.
func (f *Field) node() node {
	n := typeNode(f.Type)
	if f.Kind {
		n = node{}
	}
	n["description"] = f.Doc
	if f.Kind {
		n["description"] = kindsText(f.Type)
	}
	if f.bytes {
		n["type"] = []string{"integer", "string"}
	}
	if f.nodes {
		n["type"] = []string{"string", "array", "object"}
		delete(n, "items")
	} else if n["type"] == "string" && KeyNamesNodes(f.Key) {
		n["type"] = []string{"string", "object"}
	}
	if len(f.Enum) > 0 {
		n["enum"] = f.Enum
	}
	if n["type"] == "integer" {
		if f.min != nil {
			n["minimum"] = *f.min
		}
		if f.Max != nil {
			n["maximum"] = *f.Max
		}
	}
	return n
}

// kindsText lists the kinds with their meaning.
func kindsText(of reflect.Type) string {
	lines := make([]string, len(Kinds[of]))
	for i, row := range Kinds[of] {
		lines[i] = row.Name + ": " + row.Doc
	}
	return strings.Join(lines, "\n")
}

func typeNode(t reflect.Type) node {
	c, isValue := Codecs[t]
	switch {
	case IsFamily(t):
		return familyNode(t, c)
	case isValue:
		return valueNode(c)
	case IsTable(t):
		return tableNode(t)
	case t.Kind() == reflect.Pointer:
		return typeNode(t.Elem())
	case t.Kind() == reflect.Slice:
		return node{"type": "array", "items": typeNode(t.Elem())}
	case t.Kind() == reflect.Map:
		return node{"type": "object", "additionalProperties": node{"type": "string"}}
	}
	return node{}
}

// familyNode describes values such as { normal = { mean = "20ms" } }. The keys of a kind
// are checked only if it is given as a table; it may also be a value or a list.
func familyNode(t reflect.Type, c Codec) node {
	kinds, spellings := node{}, node{}
	for _, row := range Kinds[KindsOf(t)][1:] {
		kind := tableNode(reflect.TypeOf(row.Zero))
		delete(kind, "type")
		kind["description"] = row.Doc
		kinds[row.Name] = kind
		spellings[namePattern(row.Name)] = kind
	}
	n := valueNode(c)
	n["properties"], n["patternProperties"], n["additionalProperties"] = kinds, spellings, false
	return n
}

// valueNode describes the values of a codec, including a zero without a unit.
func valueNode(c Codec) node {
	types := strings.Fields(c.json)
	numeric := slices.Contains(types, "number") || slices.Contains(types, "integer")
	if _, err := c.Parse(int64(0)); !numeric && (err == nil || errors.Is(err, errZeroRate)) {
		return node{"type": append(types, "number"), "minimum": 0, "maximum": 0}
	}
	if len(types) > 1 {
		return node{"type": types}
	}
	return node{"type": c.json}
}
