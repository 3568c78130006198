package oracle

import "github.com/tidwall/gjson"

// jsonReader is a cursor in a JSON value. It does not validate: a value of the wrong type reads
// as the zero value.
type jsonReader struct{ value gjson.Result }

func newJSONReader(text string) jsonReader { return jsonReader{gjson.Parse(text)} }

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
