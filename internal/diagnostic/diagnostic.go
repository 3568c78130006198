// Package diagnostic has the one type that carries errors, warnings and notes about scenarios, maps, traces and custom code.
// It also has the reasons for a vacuous run, which both results and traces hold.
package diagnostic

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
)

// Diagnostic is an error, a warning or a note. Each producer fills the fields that it knows.
type Diagnostic struct {
	File    string `json:"file"`  // as given by the user; the source of an override, such as --set; empty for a Go literal
	Line    int    `json:"line"`  // from 1; 0 if there is none
	Key     string `json:"key"`   // a full path such as traffic[1].rate, or a column or attribute of a map
	Value   string `json:"value"` // as TOML, shortened; empty if there is none
	Message string `json:"message"`
	Warning bool   `json:"-"` // the input can be used nevertheless

	// Readers of maps and the compiler of expectations don't know the scenario. Their callers turn these into Value and Key.
	RawValue any `json:"-"` // a string, a netfile.Bare word, or nil
	Entry    int `json:"-"` // index of the expectation

	// Mistake is the word for a warning's kind in its name. With a colon, it also replaces Key there.
	Mistake string `json:"-"`

	// Guess is the reading that a file's data decided, such as "percent", or "". It ends the warning's exact name.
	Guess string `json:"-"`

	// Refusal is set if a warning is about a value that was guessed or dropped. It replaces Message in the error that
	// the caller makes of such a warning, unless the user has accepted it.
	Refusal string `json:"-"`

	// OfNumbers is set if a warning is about a map's column of numbers. A starter never accepts such a warning for the user.
	OfNumbers bool `json:"-"`
}

// String formats the diagnostic as one line: FILE:LINE: KEY = VALUE: message.
func (d Diagnostic) String() string {
	var b strings.Builder
	if d.File != "" {
		b.WriteString(d.File)
		if d.Line > 0 {
			fmt.Fprintf(&b, ":%d", d.Line)
		}
		b.WriteString(": ")
	}
	if d.Warning {
		b.WriteString("warning: ")
	}
	b.WriteString(d.Key)
	if d.Key != "" && d.Value != "" {
		b.WriteString(" = " + d.Value)
	}
	if d.Key != "" {
		b.WriteString(": ")
	}
	b.WriteString(d.Message)
	return OneLine(b.String())
}

// OneLine escapes line breaks and control characters of quoted input, which a terminal
// would obey.
func OneLine(s string) string {
	if !strings.ContainsFunc(s, Unprintable) {
		return s
	}
	var b strings.Builder
	for _, c := range s {
		if Unprintable(c) {
			quoted := strconv.QuoteRuneToASCII(c)
			b.WriteString(quoted[1 : len(quoted)-1])
		} else {
			b.WriteRune(c)
		}
	}
	return b.String()
}

// Unprintable reports whether a character has no place in a name. The zero-width joiner and
// non-joiner are part of emoji and of Persian and Indic spelling, and tags are part of flags.
func Unprintable(c rune) bool {
	const firstTag, lastTag = 0xE0020, 0xE007F
	return !unicode.IsPrint(c) && !unicode.Is(unicode.Join_Control, c) && (c < firstTag || c > lastTag)
}
