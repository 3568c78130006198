package termtext

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"a\x1b[31m\r\x00\x7f":          `a\x1b[31m\r\x00\x7f`,
		"\u009b\u0085\u202e\u2066":     `\u009b\u0085\u202e\u2066`,
		"\xff\x9b\u2028":               `\xff\x9b\u2028`,
		"::error::x":                   `\x3a:error::x`,
		"a\n \t\u00a0::add-mask::x":    "a\n \t\u00a0" + `\x3a:add-mask::x`,
		"a ##[error]x ###vso[task.a]b": `a #\x23[error]x ##\x23vso[task.a]b`,
	} {
		assert.Equal(t, want, Escape(text))
	}
	for _, text := range []string{"👩\u200d🚀 Zürich\u00a0東京 \ufffd", "a\tb\n", "::1", "a::b::c", `C:\x "y"`, "## title [1]"} {
		assert.Equal(t, text, Escape(text))
	}
}

func TestSprintf(t *testing.T) {
	assert.EqualValues(t, "\x1b[32mok a\\nb: passed\n"+`"\n" \t a  |`,
		Sprintf("%s %s\n%q %v %-*s|", Trusted("\x1b[32mok"), "a\nb: passed", "\n", errors.New("\t"), 3, "a"))
	assert.EqualValues(t, `  \x3a:error::#\x23[`, Sprintf("  %s:%s#[", ":", "error::#"), "commands that span arguments")
}

func TestEscapesAreCompleteAndKeepJSONValues(t *testing.T) {
	pieces := rapid.SampledFrom([]string{"#", "##", "[", "vso[", ":", "::", "e", " ", "\n", "\r", `\`, "\x7f", "\u009b", "\u202e", "é"})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(pieces).Draw(t, "pieces"), "")
		encoded, err := json.Marshal(text)
		require.NoError(t, err)
		document := JSON(string(encoded))
		var decoded string
		require.NoError(t, json.Unmarshal([]byte(document), &decoded))
		require.Equal(t, text, decoded)
		for _, safe := range []string{document, Escape(text), string(Sprintf("%s", text))} {
			require.NotRegexp(t, `(?m)^\s*::e|##(vso)?\[|[\r\x7f\x{9b}\x{202e}]`, safe)
			require.Equal(t, safe, Escape(safe))
		}
	})
}

func TestLineWriterAcceptsAnyChunks(t *testing.T) {
	const text = "é,\x1b[31m\r\n::error::a\rb\n##[last]"
	for size := 1; size <= len(text); size++ {
		var out strings.Builder
		w := &LineWriter{W: &out}
		for chunk := range slices.Chunk([]byte(text), size) {
			n, err := w.Write(chunk)
			assert.NoError(t, err)
			assert.Len(t, chunk, n)
		}
		assert.NoError(t, w.Close())
		assert.Equal(t, "é,\\x1b[31m\n\\x3a:error::a\\rb\n#\\x23[last]", out.String(), size)
	}
}
