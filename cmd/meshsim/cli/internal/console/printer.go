package console

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"unicode/utf8"

	"meshsim/internal/output/termtext"
	"meshsim/scenarios"
)

// Printer writes text for people. It escapes the arguments of each line, which may come from
// users' files and programs. It remembers the first error, so that callers check once.
type Printer struct {
	W      io.Writer
	Colour bool
	Quiet  bool // selects the frozen wording of -q
	Err    error
}

// Line prints one line.
func (p *Printer) Line(format string, args ...any) {
	if p.Err == nil {
		_, p.Err = fmt.Fprintln(p.W, termtext.Sprintf(format, args...))
	}
}

// Lines prints a text of several lines, each with the indentation.
func (p *Printer) Lines(indent, text string) {
	for line := range strings.SplitSeq(text, "\n") {
		p.Line("%s%s", indent, termtext.Trusted(termtext.Escape(line)))
	}
}

// Columns returns a writer that aligns cells, which end with tabs.
func (p *Printer) Columns(flags uint) *tabwriter.Writer {
	return tabwriter.NewWriter(termtext.Writer{W: p.W}, 0, 0, 3, ' ', flags)
}

// Row prints a line with a label, or a verdict, in front.
func (p *Printer) Row(label, format string, args ...any) {
	gap := strings.Repeat(" ", max(0, labelWidth-utf8.RuneCountInString(label)))
	p.Line("  %s%s%s", p.Paint(label), gap, termtext.Sprintf(format, args...))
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
	case scenarios.Vacuous, "interrupted":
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
