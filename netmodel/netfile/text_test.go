package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func textAssuming(data string, words string) (string, *NotText) {
	assume, _, _ := ParseAssumptions(strings.Fields(words), nil)
	return Text([]byte(data), assume.Encoding)
}

func TestTextReadsMarkedAndNamedEncodings(t *testing.T) {
	for _, c := range []struct{ name, data, assume string }{
		{"UTF-8", "ö\n", ""},
		{"UTF-8 with a mark", "\uFEFFö\r\n", ""},
		{"UTF-16LE", "\xFF\xFE\xF6\x00\n\x00", ""},
		{"UTF-16BE", "\xFE\xFF\x00\xF6\x00\r", ""},
		{"Windows-1252", "\xF6\n", "encoding=windows-1252"},
		{"UTF-16 without a mark", "\xF6\x00\n\x00", "encoding=utf-16le"},
		{"the mark overrules", "\uFEFFö\n", "encoding=windows-1252"},
	} {
		text, problem := textAssuming(c.data, c.assume)
		assert.Nil(t, problem, c.name)
		assert.Equal(t, "ö\n", text, c.name)
	}
}

func TestTextGuessesNothing(t *testing.T) {
	const (
		pasted  = "from,to,latency_ms\nKöln,dorf,2\ndorf,mill,3\nmill,Jülich,4\nJ\xFClich,K\xF6ln,5\n"
		unknown = "is not UTF-8; save the file as UTF-8"
		mixed   = "is not UTF-8, unlike the text before it"
		binary  = "is a binary file, or has an unsupported encoding"
	)
	for _, c := range []struct {
		name, data, assume string
		line               int
		message            string
	}{
		{"Windows-1252", "a,b\rK\xF6ln,c", "", 2, unknown},
		{"late", strings.Repeat("a,b\r\n", 5000) + "K\xF6ln,c", "", 5001, unknown},
		{"called UTF-8", "K\xF6ln,c", "encoding=utf-8", 1, unknown},
		{"declared", "<?xml version='1.0' encoding='ISO-8859-2'?>\n<node id='\xA3'/>", "", 2, unknown},
		{"pasted row", pasted, "", 5, mixed},
		{"pasted row after a mark", "\uFEFF" + pasted, "", 5, mixed},
		{"an assumption can't overrule the mark", "\uFEFFa\n\xF6,b", "encoding=windows-1252", 2, mixed},
		{"UTF-16 without a mark", "a\x00,\x00\xF6\x00", "", 1, binary},
		{"UTF-32", "\xFF\xFE\x00\x00a\x00\x00\x00", "", 1, binary},
		{"NUL", "graph {\n\x00}", "", 2, binary},
		{"gzip", "\x1F\x8B\x08", "", 1, "is compressed; decompress it first"},
	} {
		_, problem := textAssuming(c.data, c.assume)
		require.NotNil(t, problem, c.name)
		assert.Equal(t, c.line, problem.Line, c.name)
		assert.Contains(t, problem.Message, c.message, c.name)
		assert.Equal(t, c.message == unknown, problem.NeedsEncoding, c.name)
	}
}
