package netfile

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	utf "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"meshsim/internal/diagnostic"
)

// ByteOrderMark declares a file to be UTF-8, whatever encoding is assumed.
const ByteOrderMark = "\uFEFF"

// NotText explains why a file can't be read as text.
type NotText struct {
	Line    int
	Message string

	IsArchive     bool // or a compressed file
	NeedsEncoding bool // naming the file's encoding would help
}

// Text returns a file as UTF-8 with line feeds. A byte order mark selects UTF-8 or UTF-16. A file without one has
// the assumed encoding, or UTF-8 if that is nil. Nothing is guessed, because a wrong guess would rename nodes.
func Text(data []byte, assumed encoding.Encoding) (string, *NotText) {
	if what := archive(data); what != "" {
		return "", &NotText{Line: 1, Message: what, IsArchive: true}
	}
	unmarked := transform.Transformer(transform.Nop)
	if assumed != nil && assumed != utf.UTF8 { // whose decoder would replace invalid bytes
		unmarked = assumed.NewDecoder()
	}
	decoded, _, err := transform.Bytes(transform.Chain(utf.BOMOverride(unmarked), encoding.UTF8Validator), data)
	text, _, hasNUL := strings.Cut(string(decoded), "\x00")
	if strings.Contains(text, "\r") {
		text = lineEnds.Replace(text)
	}
	if err == nil && !hasNUL {
		return withoutFence(text), nil
	}
	problem := &NotText{Line: 1 + strings.Count(text, "\n")}
	switch {
	case hasNUL || bytes.IndexByte(data, 0) >= 0:
		problem.Message = "is a binary file, or has an unsupported encoding; save it as text in UTF-8"
	case bytes.HasPrefix(data, []byte(ByteOrderMark)) || utf8.RuneCountInString(text) < len(text):
		problem.Message = "is not UTF-8, unlike the text before it; retype its special characters, and save the file as UTF-8"
	default:
		problem.Message = "is not UTF-8; save the file as UTF-8"
		problem.NeedsEncoding = true
	}
	return "", problem
}

// withoutFence empties the lines ``` around a text that was copied from a page in
// Markdown; the other lines keep their numbers.
func withoutFence(text string) string {
	const fence = "```"
	if !strings.HasPrefix(text, fence) {
		return text
	}
	_, rest, _ := strings.Cut(text, "\n")
	rest = strings.TrimSpace(rest)
	if inside, closed := strings.CutSuffix(rest, fence); closed {
		return "\n" + inside
	}
	return text
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// archive recognises what people save instead of a text.
func archive(data []byte) string {
	switch {
	case bytes.HasPrefix(data, []byte("PK\x03\x04")), bytes.HasPrefix(data, []byte("\xD0\xCF\x11\xE0")):
		return "is a spreadsheet or an archive, not text; save the table as CSV, or unpack the archive"
	case bytes.HasPrefix(data, []byte("\x1F\x8B")), bytes.HasPrefix(data, []byte("\x28\xB5\x2F\xFD")), bytes.HasPrefix(data, []byte("BZh")):
		return "is compressed; decompress it first"
	}
	return ""
}

// NodeID is the id that a name in a file stands for. A bare number, which is what
// TOML or JSON would read as a number, such as 7, -1, 1.5, .5, 1e5, 0x1f or inf, gets
// an n before it: as a value of a scenario it would be no text. Line breaks and other
// characters that can't be printed become a blank, and an arrow, which stands between
// the ends of a link, becomes one sign.
func NodeID(text string) (id string, bare bool) {
	if isBareNumber(text) {
		return "n" + text, true
	}
	return printable(text), false
}

func printable(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		text = strings.Join(strings.FieldsFunc(text, diagnostic.Unprintable), " ")
		// At either end of a name, a joiner joins nothing and would make an invisible difference.
		text = strings.TrimFunc(text, func(r rune) bool { return r == ' ' || unicode.Is(unicode.Join_Control, r) })
	}
	if strings.Contains(text, "->") {
		text = strings.ReplaceAll(text, "->", "→")
	}
	return strings.TrimSpace(text)
}

// bareNumber is the numbers of TOML, and those of other formats that begin or end
// with the point.
var bareNumber = regexp.MustCompile(`^[+-]?(inf|nan|0x[0-9a-fA-F_]+|0o[0-7_]+|0b[01_]+|` +
	`([0-9](_?[0-9])*\.?|([0-9](_?[0-9])*)?\.[0-9](_?[0-9])*)([eE][+-]?[0-9](_?[0-9])*)?)$`)

func isBareNumber(text string) bool {
	switch {
	case text == "" || strings.IndexByte("+-.0123456789in", text[0]) < 0:
		return false
	case text[0] == 'i' || text[0] == 'n': // as many names begin
		return text == "inf" || text == "nan"
	}
	return bareNumber.MatchString(text)
}

// Collision says that two names of a file stand for one id: one with the n before
// it, and a bare number. bare tells which of them was met now; the other was met in
// the line.
func Collision(id string, bare bool, line int) string {
	other := id
	if !bare {
		other = id[1:]
	}
	return fmt.Sprintf("would get the same id as %q on line %d, because numeric ids get the prefix n; rename one of them", other, line)
}
