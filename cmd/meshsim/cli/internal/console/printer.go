package console

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
)

// Printer writes text for people. It escapes the arguments of each line, which may come from
// users' files and programs. It remembers the first error, so that callers check once.
type Printer struct {
	W      io.Writer
	Colour bool
	Quiet  bool // selects the frozen wording of -q
	Layout Layout
	Err    error

	Printed int // lines so far, before wrapping
}

// Line prints one line, wrapped to fit the layout.
func (p *Printer) Line(format string, args ...any) { p.print(termtext.Sprintf(format, args...), 0) }

func (p *Printer) print(text termtext.Trusted, indent int) {
	for whole := range strings.SplitSeq(string(text), "\n") {
		p.Printed++
		for _, line := range p.Layout.wrap(whole, indent) {
			p.write(line)
		}
	}
}

// write escapes workflow commands again, because wrapping can move one to the start of a line.
func (p *Printer) write(line string) {
	if p.Err == nil {
		_, p.Err = fmt.Fprintln(p.W, termtext.Sprintf("%s", termtext.Trusted(line)))
	}
}

// Lines prints a text of several lines, each with the indentation. Blank lines set its tables apart.
func (p *Printer) Lines(indent, text string) {
	for rest := strings.Split(termtext.Escape(text), "\n"); len(rest) > 0; {
		end := max(1, slices.Index(append(rest, ""), ""))
		for _, line := range p.Layout.fitTable(rest[:end]) {
			p.print(termtext.Trusted(indent+line), 0)
		}
		rest = rest[end:]
	}
}

// Verbatim is Lines for data and code, which must not be wrapped.
func (p *Printer) Verbatim(indent, text string) {
	for line := range strings.SplitSeq(termtext.Escape(text), "\n") {
		p.write(indent + line)
	}
}

// Row prints a line with a label, or a verdict, in front.
func (p *Printer) Row(label, format string, args ...any) {
	gap := strings.Repeat(" ", max(0, labelWidth-utf8.RuneCountInString(label)))
	p.print(termtext.Sprintf("  %s%s%s", p.Paint(label), gap, termtext.Sprintf(format, args...)), 2+labelWidth)
}

// Rows prints the lines that are not empty, the first of them with the label.
func (p *Printer) Rows(label string, lines ...string) {
	for _, line := range lines {
		if line != "" {
			p.Row(label, "%s", line)
			label = ""
		}
	}
}

// Paint colours a word by its meaning. The text is complete without colour.
func (p *Printer) Paint(word string) termtext.Trusted {
	code := ""
	switch word {
	case scenarios.Passed, "same", "ok":
		code = "32" // green
	case scenarios.Failed, "different":
		code = "31" // red
	case scenarios.Vacuous, "denied", "rejected", "interrupted":
		code = "33" // yellow
	}
	if !p.Colour || code == "" {
		return termtext.Sprintf("%s", word)
	}
	return termtext.Sprintf("\x1b[%sm%s\x1b[0m", code, word)
}

const labelWidth = 12

// Wording returns the frozen form of a text under -q, and the plain form otherwise.
func (p *Printer) Wording(frozen, plain string) string {
	if p.Quiet {
		return frozen
	}
	return plain
}
