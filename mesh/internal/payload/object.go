package payload

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/zeebo/xxh3"

	"meshsim/trace"
)

// Object is a JSON object from outside. Its methods return a zero value for members that
// are missing, null or of another type.
type Object map[string]any

// ReadObject returns the members of a payload.
func ReadObject(p []byte) Object {
	d := json.NewDecoder(bytes.NewReader(p))
	d.UseNumber()
	var o Object
	_ = d.Decode(&o) // canonical JSON
	return o
}

// Has reports whether a member is present and not null.
func (o Object) Has(key string) bool { return o[key] != nil }

// Text returns a string.
func (o Object) Text(key string) string {
	s, _ := o[key].(string)
	return s
}

// Object returns a nested object.
func (o Object) Object(key string) Object {
	m, _ := o[key].(map[string]any)
	return m
}

// Number returns a natural number; 0 for any other.
func (o Object) Number(key string) uint64 {
	n, _ := o[key].(json.Number)
	i, err := n.Int64()
	if err != nil || i < 0 {
		return 0
	}
	return uint64(i)
}

// Flag returns a truth value, or otherwise if there is none.
func (o Object) Flag(key string, otherwise bool) bool {
	if v, ok := o[key].(bool); ok {
		return v
	}
	return otherwise
}

// Texts returns the strings in a list.
func (o Object) Texts(key string) []string {
	list, _ := o[key].([]any)
	var all []string
	for _, v := range list {
		if s, ok := v.(string); ok {
			all = append(all, s)
		}
	}
	return all
}

// Objects returns the objects in a list.
func (o Object) Objects(key string) []Object {
	list, _ := o[key].([]any)
	var all []Object
	for _, v := range list {
		if m, ok := v.(map[string]any); ok {
			all = append(all, m)
		}
	}
	return all
}

// Base64 returns the bytes of a string in base64; nil if it is none.
func (o Object) Base64(key string) []byte { return FromBase64(o.Text(key)) }

// FromBase64 decodes a string; nil if it is empty or not base64.
func FromBase64(s string) []byte {
	raw, err := base64.StdEncoding.DecodeString(s)
	if err != nil || len(raw) == 0 {
		return nil
	}
	return raw
}

// Nonce returns a random value as 16 bytes, and its text if those don't say it all.
func (o Object) Nonce(key string) ([16]byte, string) {
	s := o.Text(key)
	raw := FromBase64(s)
	switch {
	case s == "":
		return [16]byte{}, ""
	case len(raw) == len([16]byte{}):
		return [16]byte(raw), ""
	default:
		return xxh3.HashString128(s).Bytes(), s
	}
}

// Reference returns what a message refers to: an id, or a random value in base64.
func (o Object) Reference(key string) [16]byte {
	if id, ok := ParseUUID(o.Text(key)); ok {
		return id
	}
	t, _ := o.Nonce(key)
	return t
}

// ParseUUID parses a UUID in upper or lower case.
func ParseUUID(s string) (trace.EnvelopeID, bool) { return trace.ParseEnvelopeID(strings.ToLower(s)) }
