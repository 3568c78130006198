package oracle

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// readAny reads a value as a json.Decoder with UseNumber does.
func readAny(j *jsonReader) any {
	switch c := j.peek(); {
	case c == '{':
		object := map[string]any{}
		for key := range j.members {
			object[key] = readAny(j)
		}
		return object
	case c == '[':
		return append([]any{}, readList(j, readAny)...)
	case c == '"':
		return j.string()
	case c == 't' || c == 'f':
		return j.bool()
	case j.atNumber():
		return json.Number(j.raw())
	}
	j.skip()
	return nil
}

// The reader agrees with encoding/json about JSON, and comes to the end of anything else.
func FuzzJSONReader(f *testing.F) {
	for _, text := range []string{
		`{"ack":36,"from":{"fingerprint":"95ff3105096c78b7","incarnation":1},"sack":[[38,39],[]],"to":{}}`,
		` { "a\"b" : [ true , false , null , -1.5e3 , "}\\" , "\u00e9 \n é" ] , "" : "" } `,
		`0`, `-7`, `999999999999999999`, `9223372036854775807`, `18446744073709551615`,
		``, `{`, `[}`, `{"a"}`, `{"a":]`, `"\`, `[[1,`, `{1:2}`, "[\x00]",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got := readAny(&jsonReader{text: text})
		outline{}.add(&jsonReader{text: text}, topLevel)
		new(segmentText).read(&jsonReader{text: text})
		// Decoders differ in what they make of bytes and halves of surrogate pairs that are no characters.
		if !json.Valid([]byte(text)) || !utf8.ValidString(text) || strings.Contains(strings.ToLower(text), `\ud`) {
			return
		}
		var want any
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		require.NoError(t, d.Decode(&want))
		assert.Equal(t, want, got)

		skipping := &jsonReader{text: `{"skipped":` + text + `,"raw":` + text + `}`}
		assert.Equal(t, strings.TrimSpace(text), readMember(skipping, "raw", (*jsonReader).raw))
		if n, err := strconv.ParseInt(text, 10, 64); err == nil {
			assert.Equal(t, n, (&jsonReader{text: text}).int())
		}
		if n, err := strconv.ParseUint(text, 10, 64); err == nil {
			assert.Equal(t, n, (&jsonReader{text: text}).uint())
		}
	})
}

func TestOutline(t *testing.T) {
	t.Parallel()
	of := func(text string) outline { return outline{}.add(&jsonReader{text: text}, topLevel) }
	o := of(`{"a":{"b":"1","c":[{"d":"2"}]},"b":{"a":"3"},"d":null}`)
	assert.Empty(t, o.unsorted())
	for path, value := range map[string]string{"a.b": "1", "b.a": "3", "d": ""} {
		m, found := o.find(path)
		assert.True(t, found, path)
		assert.Equal(t, value, m.value, path)
	}
	for _, path := range []string{"c", "a.a", "a.c.d", "a.d", "d.d"} {
		_, found := o.find(path)
		assert.False(t, found, path)
	}
	assert.Equal(t, `has the member "c" after "d"`, of(`{"b":[{"d":1,"c":2}],"a":3}`).unsorted())
	assert.Equal(t, `has the member "a" after "a"`, of(`{"a":1,"a":2}`).unsorted())
}
