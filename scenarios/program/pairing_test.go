package program

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
)

var numberedAnswers = []struct{ line, rest, number string }{
	{`{"request":7}`, `{}`, "7"},
	{`{"request":7,"keep":true}`, `{"keep":true}`, "7"},
	{`{"request": 7, "keep": true}`, `{"keep": true}`, "7"},
	{`{"keep": true, "request": 7}`, `{"keep": true}`, "7"},
	{`{"keep":true,"request":"7","state":1}`, `{"keep":true,"state":1}`, `"7"`},
	{`{"state":{"request":7}}`, `{"state":{"request":7}}`, ""},
	{`{"state":"request"}`, `{"state":"request"}`, ""},
	{`["request",7]`, `["request",7]`, ""},
	{`{"request":`, `{"request":`, ""},
}

func TestCutNumber(t *testing.T) {
	for _, c := range numberedAnswers {
		rest, number := cutField([]byte(c.line), "request")
		assert.Equal(t, c.rest, string(rest), c.line)
		assert.Equal(t, c.number, string(number), c.line)
	}
}

func FuzzCutNumber(f *testing.F) {
	for _, c := range numberedAnswers {
		f.Add([]byte(c.line))
	}
	f.Add([]byte(`{"request":7,}`))
	f.Fuzz(func(t *testing.T, line []byte) {
		rest, _ := cutField(line, "request")
		assert.Equal(t, json.Valid(line), json.Valid(rest), "%q", rest)
	})
}
