package rules

import (
	"github.com/tidwall/gjson"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// jsonReader is a cursor in a JSON value. It does not validate: a value of the wrong type reads
// as the zero value.
type jsonReader struct{ value gjson.Result }

func newjsonReader(text string) jsonReader { return jsonReader{gjson.Parse(text)} }

// members iterates over the keys of an object, with the cursor at each key's value. A value that
// is not an object has no members.
func (j *jsonReader) members(yield func(key string) bool) {
	if j.value.IsObject() {
		j.value.ForEach(func(key, value gjson.Result) bool {
			j.value = value
			return yield(key.Str)
		})
	}
}

// elements iterates over the elements of an array, in the same way as members. Any other value is
// treated as an array with one element.
func (j *jsonReader) elements(yield func() bool) {
	if j.value.IsObject() {
		yield()
		return
	}
	j.value.ForEach(func(_, value gjson.Result) bool {
		j.value = value
		return yield()
	})
}

func (j *jsonReader) string() string { return j.value.Str }
func (j *jsonReader) int() int64     { return j.value.Int() }
func (j *jsonReader) uint() uint64   { return j.value.Uint() }
func (j *jsonReader) bool() bool     { return j.value.Bool() }

// readMember reads one member of an object, and skips the others.
func readMember[T any](j *jsonReader, name string, read func(*jsonReader) T) (value T) {
	for key := range j.members {
		if key == name {
			value = read(j)
		}
	}
	return value
}

// readList reads each element of an array.
func readList[T any](j *jsonReader, read func(*jsonReader) T) (all []T) {
	for range j.elements {
		all = append(all, read(j))
	}
	return all
}

// text is a pointer to a parsed message, with only the fields that rules need. read fills it from a
// JSON object.
type text[T any] interface {
	*T
	read(*jsonReader)
}

// textOf returns the parsed message of an event, or nil if the event doesn't concern a protocol
// message. The caller must not modify the result.
func textOf[T any, P text[T]](r *replay, e *trace.Event) *T {
	p := r.PayloadOf(e)
	if t, ok := p.Parsed.(*T); ok || p.Text == "" {
		return t
	}
	t := new(T)
	P(t).read(r.readerOf(p))
	p.Parsed = t
	return t
}

// readerOf returns a reader at the start of a payload. It is valid until the next call.
func (r *replay) readerOf(p *record.Payload) *jsonReader {
	r.reader = newjsonReader(p.Text)
	return &r.reader
}
