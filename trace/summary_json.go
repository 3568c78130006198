package trace

import (
	"bytes"
	"encoding/json"
)

// The methods in this file are documented API. They give the same JSON as the structs' tags.

// withoutJSONMethods hides the JSON methods of a struct that is embedded beside it, so that
// package json handles that struct's fields. A field hides a method of the same name and depth.
type withoutJSONMethods struct {
	MarshalJSON, UnmarshalJSON struct{} `json:"-"`
}

type plainClass ClassSummary

type plainTraffic struct {
	*TrafficSummary
	withoutJSONMethods
}

// MarshalJSON implements json.Marshaler.
func (s ClassSummary) MarshalJSON() ([]byte, error) { return marshalUnescaped(plainClass(s)) }

// MarshalJSON implements json.Marshaler.
func (s TrafficSummary) MarshalJSON() ([]byte, error) {
	return marshalUnescaped(plainTraffic{TrafficSummary: &s})
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *ClassSummary) UnmarshalJSON(text []byte) error {
	return json.Unmarshal(text, (*plainClass)(s))
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *TrafficSummary) UnmarshalJSON(text []byte) error {
	return json.Unmarshal(text, &plainTraffic{TrafficSummary: s})
}

// marshalUnescaped leaves it to the caller's encoder whether to escape HTML.
func marshalUnescaped(v any) ([]byte, error) {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return text.Bytes(), err
}
