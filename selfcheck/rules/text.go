package rules

import (
	"github.com/tidwall/gjson"

	"meshsim/trace"
)

// text is a pointer to a parsed message, with only the fields that rules need. read fills it from a
// JSON object.
type text[T any] interface {
	*T
	read(gjson.Result)
}

// textOf returns the parsed message of an event, or nil if the event doesn't concern a protocol
// message. The caller must not modify the result.
func textOf[T any, P text[T]](r *replay, e *trace.Event) *T {
	p := r.PayloadOf(e)
	if t, ok := p.Parsed.(*T); ok || p.Text == "" {
		return t
	}
	t := new(T)
	P(t).read(gjson.Parse(p.Text))
	p.Parsed = t
	return t
}
