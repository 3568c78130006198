package console

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

var (
	colourCode = regexp.MustCompile("\x1b\\[[0-9;]*m")
	columnGap  = regexp.MustCompile(`  +`)
)

// Width returns the number of columns that a line takes on a terminal.
func Width(line string) (columns int) {
	for _, c := range colourCode.ReplaceAllString(line, "") {
		switch kind := width.LookupRune(c).Kind(); {
		case unicode.In(c, unicode.Mn, unicode.Me, unicode.Cf): // accents and joiners take no room
		case kind == width.EastAsianWide || kind == width.EastAsianFullwidth:
			columns += 2
		default:
			columns++
		}
	}
	return columns
}

// Clip shortens an uncoloured line to a number of columns, and marks the cut.
func Clip(line string, columns int) string {
	if Width(line) <= columns {
		return line
	}
	used := 0
	for i, c := range line {
		used += Width(string(c))
		if used >= columns {
			return line[:i] + "…"
		}
	}
	return line
}

// Phrases returns the pattern of the pieces of a line that must not be broken, each with the spaces
// before it. Suggested commands reach the printer inside errors and other plain strings, so it finds
// them by their shell syntax. command is a pattern for a program with its subcommand.
func Phrases(command string) *regexp.Regexp {
	const (
		quoted   = `'[^']*'(?:\\''[^']*')*` // as shell.Quote writes it
		argument = `(?:` + quoted + `|[^ ;]+)`
		prefix   = `(?:[A-Z]+=` + argument + ` )?`
		set      = `--set ` + argument
	)
	return regexp.MustCompile(` +` + prefix + command + `(?: +` + argument + `)+;?| *\(?(?:` + strings.Join([]string{
		`"` + command + `[^"]*"`,
		"`[^`]*`",
		set + `(?: ` + set + `)*`,
		`--[a-z-]+ (?:` + quoted + `|[^ -])`,
		`\{".*\}`, // an event as JSON
		`[^ ]+ %`,
		`[^ ]`,
	}, "|") + `)[^ ]*`)
}

// Layout says how text fits a terminal. Its zero value leaves text as it is.
type Layout struct {
	Width   int
	Hang    int            // extra indentation of a line's continuation
	Phrases *regexp.Regexp // see the function Phrases
}

// maxIndent is how far to the right a column of text can start. A later gap only sets a remark apart.
const maxIndent = 40

// wrap breaks a line between phrases. An indented line continues below its last column, or at indent
// if that is further right. A phrase that is too wide gets its own line, which the terminal folds in
// a way that can still be copied. Lines with tabs are code, and stay whole.
func (l Layout) wrap(text string, indent int) (lines []string) {
	if l.Width == 0 || Width(text) <= l.Width || strings.Contains(text, "\t") {
		return []string{text}
	}
	for _, gap := range columnGap.FindAllStringIndex(text, -1) {
		if column := Width(text[:gap[1]]); column <= maxIndent && text[0] == ' ' {
			indent = max(indent, column)
		}
	}
	for _, phrase := range l.Phrases.FindAllString(text, -1) {
		last := len(lines) - 1
		if last >= 0 && Width(lines[last]+phrase) <= l.Width {
			lines[last] += phrase
			continue
		}
		words := strings.TrimLeft(phrase, " ")
		margin := indent + l.Hang
		if last < 0 {
			margin = len(phrase) - len(words)
		}
		margin = min(margin, l.Width/2)
		if margin+Width(words) > l.Width {
			margin = min(margin, 2)
		}
		lines = append(lines, strings.Repeat(" ", margin)+words)
	}
	return lines
}
