package console

import (
	"slices"
	"strings"
	"text/tabwriter"
	"unicode/utf8"
)

// Table aligns cells, which end with tabs.
type Table struct {
	*tabwriter.Writer
	printer *Printer
	text    strings.Builder
}

// Columns returns an empty table with the flags of a tabwriter.
func (p *Printer) Columns(flags uint) *Table {
	t := &Table{printer: p}
	t.Writer = tabwriter.NewWriter(&t.text, 0, 0, 3, ' ', flags)
	return t
}

// Flush prints the finished table.
func (t *Table) Flush() error {
	_ = t.Writer.Flush() // a strings.Builder does not fail
	t.printer.Lines("", strings.TrimSuffix(t.text.String(), "\n"))
	return t.printer.Err
}

// fitTable splits a wide table into several. Each repeats the leading columns that tell the rows
// apart. Long labels get their own lines instead, if that keeps the table whole. Lines that fit, or
// that are not a table, stay as they are.
func (l Layout) fitTable(lines []string) []string {
	if l.Width == 0 || widest(lines) <= l.Width {
		return lines
	}
	columns := cutColumns(lines)
	if len(columns) < 2 {
		return lines
	}
	labels, values := columns[0], columns[1:]
	for len(values) > 1 && hasDuplicates(labels) {
		labels = beside(labels, values[0])
		values = values[1:]
	}
	hasLongLabels := widest(labels) > l.Width/4
	if rows := stacked(labels, values); hasLongLabels && len(values) > 1 && widest(rows) <= l.Width {
		return rows
	}
	var done []string
	part := labels
	for _, column := range values {
		if widest(beside(labels, column)) > l.Width {
			return records(columns)
		}
		if widest(beside(part, column)) > l.Width {
			done = append(append(done, part...), "")
			part = labels
		}
		part = beside(part, column)
	}
	return append(done, part...)
}

// cutColumns returns the columns of an aligned table, or nil if a row crosses a gap in the heading.
// Tables arrive as text because that is what public packages such as sweep return.
func cutColumns(lines []string) (columns [][]string) {
	head := strings.TrimRight(lines[0], " ")
	if len(lines) < 2 || !strings.HasPrefix(head, "  ") {
		return nil
	}
	rows := make([][]rune, len(lines)) // tabwriter and fmt align by runes
	for i, line := range lines {
		rows[i] = []rune(line + strings.Repeat(" ", len(head)))
	}
	for _, gap := range slices.Backward(columnGap.FindAllStringIndex(head, -1)) {
		cut := utf8.RuneCountInString(head[:gap[1]]) - 2
		for slices.ContainsFunc(rows, func(row []rune) bool { return string(row[cut:cut+2]) != "  " }) {
			cut--
			if cut < utf8.RuneCountInString(head[:gap[0]]) {
				return nil
			}
		}
		column := make([]string, len(rows))
		for i, row := range rows {
			column[i] = strings.TrimRight(string(row[cut:]), " ")
			rows[i] = row[:cut]
		}
		columns = slices.Insert(columns, 0, column)
	}
	return columns
}

// stacked puts the values of each row below its label.
func stacked(labels []string, values [][]string) (lines []string) {
	rows := slices.Repeat([]string{"  "}, len(labels))
	for _, column := range values {
		rows = beside(rows, column)
	}
	for i, label := range labels {
		lines = append(lines, label, rows[i])
	}
	return lines
}

// records lists each row with a line per cell, for a screen that has no room for columns.
func records(columns [][]string) (lines []string) {
	for row := 1; row < len(columns[0]); row++ {
		indent := "  "
		for _, column := range columns {
			if column[row] != "" {
				lines = append(lines, indent+strings.TrimSpace(column[0])+": "+strings.TrimSpace(column[row]))
			}
			indent = "    "
		}
	}
	return lines
}

func beside(left, right []string) (lines []string) {
	width := widest(left)
	for i, line := range left {
		lines = append(lines, line+strings.Repeat(" ", width-Width(line))+right[i])
	}
	return lines
}

func widest(lines []string) (width int) {
	for _, line := range lines {
		width = max(width, Width(line))
	}
	return width
}

func hasDuplicates(lines []string) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(lines)))) < len(lines)
}
