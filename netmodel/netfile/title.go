package netfile

import (
	"slices"
	"strings"
)

// This file finds the header of a table of links below a title. A title can contain any words, even "from" and "to",
// but only a header has the name of a value directly above its numbers.

// linkTableBelowTitle is linkTable, unless that has missed such a header. It then skips the title, with a warning.
func (b *builder) linkTableBelowTitle(text string) *Table {
	t := linkTable(text, &b.rules)
	if len(b.rules.Assume.Columns) > 0 {
		return t
	}
	titleLine, headerLine := t.findTitle(&b.rules.Assume)
	hasHeader := t.Problem == nil && t.Header != nil
	if titleLine == headerLine {
		return t
	}
	if hasHeader && (t.from > headerLine || t.hasLinksBefore(headerLine, &b.rules.Assume)) {
		return t
	}
	t = linkTable(withEmptyLines(text, titleLine, headerLine), &b.rules)
	t.notableHeader = headerLine
	return t
}

// hasLinksBefore reports whether a table has begun above a line, as when two exports were joined. Its header then
// names a value, or one of its rows names two nodes.
func (t *Table) hasLinksBefore(line int, assume *Assumptions) bool {
	if slices.ContainsFunc(t.Header, assume.namesValue) {
		return true
	}
	for row := range t.Rows() {
		if row.Line >= line {
			break
		}
		ends := []string{t.cell(row, 0), t.cell(row, 1)}
		if !slices.Contains(ends, "") && !slices.ContainsFunc(ends, valueCell.MatchString) {
			return true
		}
	}
	return false
}

// findTitle returns the lines of the first row and of the first header of values. They are equal if there is no
// title, or no such header.
func (t *Table) findTitle(assume *Assumptions) (titleLine, headerLine int) {
	const furthest = 20
	rows := t.firstRows(furthest)
	for i, row := range rows {
		if headsValues(row, rows[i+1:], assume) {
			return rows[0].Line, row.Line
		}
	}
	return 0, 0
}

// headsValues reports whether a row has words for two ends and a value, and the next row has a measurement below
// that value. A link could look the same, but its words would appear again.
func headsValues(row Row, below []Row, assume *Assumptions) bool {
	const endsAndValue = 3
	words := slices.DeleteFunc(slices.Clone(row.Cells), func(cell string) bool { return cell == "" })
	if len(below) == 0 || len(words) < endsAndValue || slices.ContainsFunc(words, valueCell.MatchString) {
		return false
	}
	for _, other := range below {
		isRepeatedHeader := slices.Equal(other.Cells, row.Cells)
		recurs := slices.ContainsFunc(words, func(word string) bool { return slices.Contains(other.Cells, word) })
		if recurs && !isRepeatedHeader {
			return false
		}
	}
	for i, name := range row.Cells {
		cell := cellAt(below[0], i)
		if assume.namesValue(name) && (valueCell.MatchString(cell) || IsTimeout(cell)) {
			return true
		}
	}
	return false
}

// withEmptyLines empties the lines of a text from one number until another, so that the others keep their numbers.
func withEmptyLines(text string, from, until int) string {
	lines := strings.SplitN(text, "\n", until)
	clear(lines[from-1 : len(lines)-1])
	return strings.Join(lines, "\n")
}
