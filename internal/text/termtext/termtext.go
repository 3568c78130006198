// Package termtext makes text safe for terminals and CI logs. It escapes control characters,
// which a terminal obeys, and workflow commands, which a CI runner obeys.
package termtext

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	// GitHub's runner accepts ::name after any leading white space. An IPv6 address such as
	// ::1 is not a command.
	leadingCommand = regexp.MustCompile(`(?m)^([\s\pZ]*):(:\pL)`)
	// GitHub's ##[name] and Azure's ##vso[name] take effect anywhere in a line.
	inlineCommand = regexp.MustCompile(`##([A-Za-z]*\[)`)
)

// isControl reports whether a character can move the cursor, break a line or reorder text.
// Other invisible characters, such as the joiner of emoji, are harmless.
func isControl(c rune) bool {
	return unicode.IsControl(c) || c >= utf8.RuneSelf && unicode.In(c, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
}

// escapeControls writes invalid bytes, and control characters other than those in keep, as Go
// escapes.
func escapeControls(s, keep string) string {
	var b strings.Builder
	for len(s) > 0 {
		c, size := utf8.DecodeRuneInString(s)
		text := s[:size]
		if c == utf8.RuneError && size == 1 || isControl(c) && !strings.ContainsRune(keep, c) {
			text = strings.Trim(strconv.QuoteToASCII(text), `"`)
		}
		b.WriteString(text)
		s = s[size:]
	}
	return b.String()
}

func escapeCommands(s string) string {
	if strings.Contains(s, "::") {
		s = leadingCommand.ReplaceAllString(s, `${1}\x3a${2}`)
	}
	return inlineCommand.ReplaceAllString(s, `#\x23${1}`)
}

// Escape escapes workflow commands, and all control characters but newlines and tabs.
func Escape(s string) string { return escapeCommands(escapeControls(s, "\n\t")) }

// Trusted is text whose control characters are intended, such as a coloured word.
type Trusted string

// Sprintf is fmt.Sprintf for a trusted format and untrusted arguments. An argument can't
// break the line, and the result has no workflow command.
func Sprintf(format string, args ...any) Trusted {
	if false {
		_ = fmt.Sprintf(format, args...) // makes go vet check the callers' formats
	}
	wrapped := make([]any, len(args))
	for i, arg := range args {
		switch arg.(type) {
		case Trusted, int: // an int may be the width for a *
			wrapped[i] = arg
		default:
			wrapped[i] = untrusted{arg}
		}
	}
	return Trusted(escapeCommands(fmt.Sprintf(format, wrapped...)))
}

// untrusted formats a value without control characters.
type untrusted struct{ value any }

func (u untrusted) Format(f fmt.State, verb rune) {
	fmt.Fprint(f, escapeControls(fmt.Sprintf(fmt.FormatString(f, verb), u.value), ""))
}

// Writer applies Escape to each write. It does not buffer, so callers must not split a word
// across writes.
type Writer struct{ W io.Writer }

func (w Writer) Write(b []byte) (int, error) {
	if _, err := io.WriteString(w.W, Escape(string(b))); err != nil {
		return 0, err
	}
	return len(b), nil
}

// LineWriter applies Escape to whole lines, for data that arrives in arbitrary chunks. It
// writes CRLF as a newline.
type LineWriter struct {
	W       io.Writer
	pending []byte
}

func (w *LineWriter) Write(b []byte) (int, error) {
	end := bytes.LastIndexByte(b, '\n') + 1
	if end > 0 {
		w.pending = append(w.pending, b[:end]...)
		if err := w.Close(); err != nil {
			return 0, err
		}
	}
	w.pending = append(w.pending, b[end:]...)
	return len(b), nil
}

// Close writes the pending text. It leaves W open.
func (w *LineWriter) Close() error {
	_, err := Writer{w.W}.Write(bytes.ReplaceAll(w.pending, []byte("\r\n"), []byte("\n")))
	w.pending = w.pending[:0]
	return err
}

// JSON returns the output of encoding/json with the same value, but without the control
// characters and workflow commands that the encoder leaves in strings.
func JSON(document string) string {
	var b strings.Builder
	for _, c := range inlineCommand.ReplaceAllString(document, `#\u0023${1}`) {
		if c > '~' && isControl(c) {
			fmt.Fprintf(&b, `\u%04x`, c)
		} else {
			b.WriteRune(c)
		}
	}
	return b.String()
}
