package netfile

import (
	"encoding/csv"
	"slices"
	"strings"
)

// LinkRows is a table of links in a form that can be edited, and read again.
type LinkRows struct {
	Header     []string // nil if it has none
	Rows       []LinkRow
	EndColumns [2]int

	// Repeated has the directions, by the ids of their ends, whose link has several rows.
	Repeated map[[2]string]bool

	above     string // the text before the first row
	separator rune
}

// LinkRow is a row of LinkRows.
type LinkRow struct {
	Line  int
	Cells []string
	Ends  [2]string // the ids of its nodes
}

// editable returns the rows of a table of links, or nil if it has none.
func (t *Table) editable() *LinkRows {
	all := &LinkRows{Header: t.Header, EndColumns: [2]int(t.Places), Repeated: map[[2]string]bool{}, separator: t.separator}
	for row := range t.Rows() {
		if t.emptyEnd(row) != "" || t.Repeats(row) {
			continue
		}
		from, _ := NodeID(t.cell(row, 0))
		to, _ := NodeID(t.cell(row, 1))
		all.Rows = append(all.Rows, LinkRow{row.Line, slices.Clone(row.Cells), [2]string{from, to}})
	}
	if all.Rows == nil {
		return nil
	}
	all.above = strings.Join(strings.SplitAfterN(t.text, "\n", all.Rows[0].Line)[:all.Rows[0].Line-1], "")
	return all
}

// With returns the text of the table with other rows. It skips those that are nil.
func (t *LinkRows) With(rows [][]string) string {
	var text strings.Builder
	text.WriteString(t.above)
	w := csv.NewWriter(&text)
	w.Comma = t.separator
	_ = w.WriteAll(slices.DeleteFunc(slices.Clone(rows), func(cells []string) bool { return cells == nil })) // a Builder takes anything
	return text.String()
}
