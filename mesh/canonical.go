package mesh

import (
	"bytes"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/trace"
)

// maxDepth bounds the nesting of parsed JSON.
const maxDepth = 100

// RawPayload is a payload in canonical JSON, as returned by ParsePayload and
// Codec.Parse.
type RawPayload []byte

// AppendJSON implements Payload.
func (p RawPayload) AppendJSON(b []byte) []byte { return append(b, p...) }

// ParsePayload converts a JSON object to canonical form: members sorted by the UTF-8
// bytes of their keys, no white space, text unescaped where JSON allows it. Integers stay
// as they are, fractions are written by appendFraction. It refuses fractions beyond the
// range of a float64, duplicate keys, text that is not Unicode, and nesting deeper than
// 100.
func ParsePayload(data []byte) (RawPayload, error) {
	members, err := parseObject(data)
	if err != nil {
		return nil, err
	}
	return appendMembers(nil, members), nil
}

// member is one member of an object, with its value in canonical form.
type member struct {
	key   string
	value []byte
}

// parseObject reads one object and returns its members, sorted by key.
func parseObject(data []byte) ([]member, error) { return parseMembers(data, false) }

// parseMembers is parseObject. open allows null and any number, which stays as written.
func parseMembers(data []byte, open bool) ([]member, error) {
	if err := validateJSON(data); err != nil {
		return nil, err
	}
	c := canonicaliser{jsontext.NewDecoder(bytes.NewBuffer(data)), open}
	token, err := c.ReadToken()
	if err != nil {
		return nil, err
	}
	if token.Kind() != jsontext.KindBeginObject {
		return nil, errors.New("not an object; allowed: {…}")
	}
	members, err := c.members(1)
	if err != nil {
		return nil, fmt.Errorf("byte %d: %w", c.InputOffset(), err)
	}
	return members, nil
}

// validateJSON returns an error unless data is one JSON value, with valid Unicode and no duplicate key.
func validateJSON(data []byte) error {
	err := jsonv2.Unmarshal(data, new(jsontext.Value))
	bad, isSyntactic := errors.AsType[*jsontext.SyntacticError](err)
	if !isSyntactic {
		return err
	}
	if errors.Is(bad, jsontext.ErrDuplicateName) {
		return fmt.Errorf("byte %d: key %q is given twice", bad.ByteOffset+1, bad.JSONPointer.LastToken())
	}
	return fmt.Errorf("byte %d: %w", bad.ByteOffset+1, bad.Err)
}

// canonicaliser renders the tokens of valid JSON in canonical form.
type canonicaliser struct {
	*jsontext.Decoder
	open bool // null and any number are allowed
}

// members reads the members of an object up to its end.
func (c canonicaliser) members(depth int) ([]member, error) {
	var members []member
	for c.PeekKind() != jsontext.KindEndObject {
		token, err := c.ReadToken()
		if err != nil {
			return nil, err
		}
		key := token.String() // the next read invalidates the token
		value, err := c.appendValue(nil, depth)
		if err != nil {
			return nil, err
		}
		members = append(members, member{key, value})
	}
	slices.SortFunc(members, func(a, b member) int { return strings.Compare(a.key, b.key) })
	_, err := c.ReadToken()
	return members, err
}

func (c canonicaliser) appendValue(b []byte, depth int) ([]byte, error) {
	token, err := c.ReadToken()
	if err != nil {
		return nil, err
	}
	switch kind := token.Kind(); {
	case kind == jsontext.KindString:
		return trace.AppendJSONString(b, token.String()), nil
	case kind == jsontext.KindNumber && !c.open:
		return appendNumber(b, token.String())
	case kind != jsontext.KindBeginArray && kind != jsontext.KindBeginObject:
		return append(b, token.String()...), nil
	case depth == maxDepth:
		return nil, fmt.Errorf("nested too deeply; allowed: %d levels", maxDepth)
	case kind == jsontext.KindBeginArray:
		return c.appendArray(b, depth+1)
	}
	members, err := c.members(depth + 1)
	return appendMembers(b, members), err
}

// appendNumber appends a valid JSON number in canonical form.
func appendNumber(b []byte, number string) ([]byte, error) {
	switch {
	case number == "-0":
		return append(b, '0'), nil
	case !strings.ContainsAny(number, ".eE"):
		return append(b, number...), nil
	}
	f, err := strconv.ParseFloat(number, 64)
	if err != nil {
		return nil, fmt.Errorf("number %s is not allowed; allowed: fractions up to 1.8e308", excerpt([]byte(number)))
	}
	return appendFraction(b, f), nil
}

// appendFraction appends a fraction as Python and Web4 programs write it, so that
// signatures over the text stay valid: the shortest digits that give the same float64,
// with an exponent below 0.0001 and from 10¹⁶, and otherwise with a decimal point.
func appendFraction(b []byte, f float64) []byte {
	if small, large := f > -1e-4 && f < 1e-4 && f != 0, f >= 1e16 || f <= -1e16; small || large {
		return strconv.AppendFloat(b, f, 'e', -1, 64)
	}
	start := len(b)
	b = strconv.AppendFloat(b, f, 'f', -1, 64)
	if bytes.IndexByte(b[start:], '.') < 0 {
		b = append(b, ".0"...)
	}
	return b
}

func (c canonicaliser) appendArray(b []byte, depth int) ([]byte, error) {
	b = append(b, '[')
	for first := true; c.PeekKind() != jsontext.KindEndArray; first = false {
		if !first {
			b = append(b, ',')
		}
		var err error
		if b, err = c.appendValue(b, depth); err != nil {
			return nil, err
		}
	}
	_, err := c.ReadToken()
	return append(b, ']'), err
}

func appendMembers(b []byte, members []member) []byte {
	b = append(b, '{')
	for i, m := range members {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(append(trace.AppendJSONString(b, m.key), ':'), m.value...)
	}
	return append(b, '}')
}

// without returns the payload without one of its members.
func without(p RawPayload, key string) RawPayload {
	members, err := parseObject(p)
	if err != nil {
		return p
	}
	return appendMembers(nil, slices.DeleteFunc(members, func(m member) bool { return m.key == key }))
}

// memberOf returns the object at a path in a payload.
func memberOf(p RawPayload, path ...string) (RawPayload, bool) {
	for _, key := range path {
		members, err := parseObject(p)
		if err != nil {
			return nil, false
		}
		i := slices.IndexFunc(members, func(m member) bool { return m.key == key })
		if i < 0 {
			return nil, false
		}
		p = members[i].value
	}
	return p, true
}
