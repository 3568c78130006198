package netfile

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
)

// This file finds the numbers that a matrix leaves out, because the names of its rows and columns don't match.

// statistics are the names of rows and columns that sum up the others, as spelled returns them.
var statistics = []string{"total", "grandtotal", "sum", "mean", "average", "avg", "median", "min", "minimum", "max", "maximum", "count"}

// refuseBrokenMatrix reports whether a table would be a matrix but for one of its rows, and then names that row.
func (b *builder) refuseBrokenMatrix(t *Table) bool {
	if b.rules.Lenient || len(b.rules.Assume.Columns) > 0 {
		return false
	}
	const fewestNames = 3
	for _, top := range t.firstRows(maxTitleRows) {
		if len(top.Cells) <= fewestNames || !b.headsMatrix(t, top) {
			continue
		}
		m, _ := t.matrixUnder(top, t.separator != ',')
		m.first = top.Line + 1
		p := b.unread(m, t)
		if p.Refusal != "" {
			b.stop(p.Line, "%s", p.Refusal)
		}
		return p.Refusal != ""
	}
	return false
}

// headsMatrix reports whether a row has only names, and most of them begin most of the rows below it, before a value.
func (b *builder) headsMatrix(t *Table, top Row) bool {
	names := top.Cells[1:]
	if slices.ContainsFunc(names, b.holdsNumber) {
		return false
	}
	rows, named := 0, map[string]bool{}
	for row := range t.all() {
		if row.Line <= top.Line {
			continue
		}
		rows++
		if rows > 2*len(names) {
			return false
		}
		isValue := IsNothing(cellAt(row, 1)) || b.holdsNumber(cellAt(row, 1))
		if isValue && slices.Contains(names, cellAt(row, 0)) {
			named[row.Cells[0]] = true
		}
	}
	return len(named) > 1 && 2*len(named) > max(rows, len(names))
}

// labelsFrom returns the first cells of the rows from a line on.
func (t *Table) labelsFrom(line int) map[string]bool {
	labels := map[string]bool{}
	for row := range t.all() {
		if row.Line >= line && cellAt(row, 0) != "" {
			labels[row.Cells[0]] = true
		}
	}
	return labels
}

// unread returns the note on the first row below a matrix that has numbers, or else on the first such column without
// a row. It returns a zero Diagnostic if the matrix has all numbers of its table.
func (b *builder) unread(m matrix, t *Table) diagnostic.Diagnostic {
	isLabel := t.labelsFrom(m.first)
	if m.label == 0 || !slices.ContainsFunc(m.above, func(name string) bool { return isLabel[name] }) {
		return diagnostic.Diagnostic{} // Rows and columns are matched by position.
	}
	var footnote diagnostic.Diagnostic
	rows, end := 0, 0 // end is the line below the matrix
	for row := range t.all() {
		if row.Line < m.first || len(row.Cells) == 0 {
			continue
		}
		rows++
		if rows <= m.size {
			continue
		}
		end = cmp.Or(end, row.Line)
		p := b.unreadRow(m, row, isLabel, end)
		if p.Refusal != "" {
			return p
		}
		footnote = cmp.Or(footnote, p)
	}
	return cmp.Or(b.unreadColumn(m, t, end), footnote)
}

// unreadRow returns the note on a row below the matrix, or a zero Diagnostic if it has no measurements.
func (b *builder) unreadRow(m matrix, row Row, isLabel map[string]bool, end int) diagnostic.Diagnostic {
	name, numbers := row.Cells[0], 0
	for _, cell := range row.Cells[1:] {
		if b.holdsNumber(cell) {
			numbers++
		}
	}
	if numbers == 0 || b.isBesideMatrix(name) {
		return diagnostic.Diagnostic{}
	}
	hasColumn := name != "" && slices.Contains(m.above, name)
	withoutRow := slices.IndexFunc(m.above, func(above string) bool { return above != "" && !isLabel[above] })
	why := fmt.Sprintf("the row %q has no column of that name", shorten(name))
	switch {
	case slices.Contains(m.names, name):
		why = fmt.Sprintf("%q has a second row; keep one matrix in a file, with one row for each node", shorten(name))
	case hasColumn:
		why = fmt.Sprintf("the row %q is cut off from the matrix by line %d; remove that line", shorten(name), end)
	case withoutRow >= 0:
		why += fmt.Sprintf(", and the column %q has no row; spell them alike, or remove them", shorten(m.above[withoutRow]))
	default:
		why += "; add the column, or remove the row"
	}
	p := attribute{line: row.Line}.unreadable("unread_row", why)
	if numbers == 1 && !hasColumn { // such as the number of samples
		p.Mistake, p.Refusal = "footnote", ""
	}
	return p
}

// unreadColumn returns the note on the first number in a column that isn't read, or a zero Diagnostic.
// end is the line below the matrix, or 0.
func (b *builder) unreadColumn(m matrix, t *Table, end int) diagnostic.Diagnostic {
	isRead := make([]bool, len(m.above))
	for _, name := range m.names {
		if k := slices.Index(m.above, name); k >= 0 {
			isRead[k] = true
		}
	}
	for row := range t.all() {
		if row.Line == end {
			break
		}
		for k := 1; k < len(row.Cells) && row.Line >= m.first; k++ {
			if k <= len(isRead) && isRead[k-1] {
				continue
			}
			name := cellAt(Row{Cells: m.above}, k-1)
			if b.holdsNumber(row.Cells[k]) && !b.isBesideMatrix(name) {
				return attribute{line: row.Line}.unreadable("unread_column", m.whyUnread(name, k))
			}
		}
	}
	return diagnostic.Diagnostic{}
}

// whyUnread explains why the column at a place isn't read.
func (m *matrix) whyUnread(name string, place int) string {
	switch {
	case name == "":
		return fmt.Sprintf("column %d has numbers, but no name", place+1)
	case slices.Contains(m.names, name):
		return fmt.Sprintf("%q has a second column; give each node one", shorten(name))
	}
	return fmt.Sprintf("the column %q has no row of that name; add the row, or spell both alike (--assume %s ignores the column)",
		shorten(name), shell.Quote(shorten(name)+"=comment"))
}

func (b *builder) holdsNumber(cell string) bool {
	number, _ := cutUnit(b.decimal.plain(ascii(attribute{value: cell})))
	return isNumber(number)
}

// isBesideMatrix reports whether a row or column is known to be no node.
func (b *builder) isBesideMatrix(name string) bool {
	isRemark := meaningOf(ofLink, b.rules.Assume.renamed(name)).key == descriptive
	return isRemark || slices.Contains(statistics, spelled(name))
}
