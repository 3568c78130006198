package netfile

import (
	"fmt"
	"slices"

	"meshsim/internal/output/shell"
)

// endsAdvice returns the options that would name the ends of links in a refused table, or "". It takes the two
// columns that share the most names, since a node is usually the source of one link and the target of another.
func (t *Table) endsAdvice(assume *Assumptions) string {
	header, names := t.sampleColumns()
	mayBeEnd := func(i int) bool { return header[i] != "" && quantities[meaningOf(ofLink, header[i]).key].unit == nil }
	var source, target string
	best := 0
	for j := range header {
		for i := range j {
			if score := likenessOfEnds(names[i], names[j]); score > best && mayBeEnd(i) && mayBeEnd(j) {
				source, target, best = header[i], header[j], score
			}
		}
	}
	if best == 0 || len(assume.Columns) > 0 {
		return ""
	}
	isTarget := func(word string) bool {
		return slices.Contains([]string{"dest", "destination", "dst", "target", "to", "rx"}, word)
	}
	if slices.ContainsFunc(spell(source), isTarget) {
		source, target = target, source
	}
	return fmt.Sprintf(" (--assume %s --assume %s names the ends of the links)", shell.Quote(source+"=source"), shell.Quote(target+"=target"))
}

// sampleColumns returns the first row below any title, and the first cells below it, by column.
// It returns nothing if that row has values.
func (t *Table) sampleColumns() (header []string, columns [][]string) {
	const maxColumns, maxLines = 64, 200
	for row := range t.all() {
		switch {
		case row.Line > maxLines:
			return header, columns
		case header != nil:
			for i := range columns {
				columns[i] = append(columns[i], cellAt(row, i))
			}
		case cellAt(row, 1) == "":
		case slices.ContainsFunc(row.Cells, valueCell.MatchString):
			return nil, nil
		default:
			header = slices.Clone(row.Cells[:min(len(row.Cells), maxColumns)])
			columns = make([][]string, len(header))
		}
	}
	return header, columns
}

// likenessOfEnds scores two columns by the names that they share. Numbers count less, and no node links to itself.
func likenessOfEnds(a, b []string) (score int) {
	for row, name := range a {
		switch {
		case name == "":
		case name == b[row]:
			score -= 2
		case slices.Contains(a[:row], name) || !slices.Contains(b, name):
		case isMeasurement(name):
			score++
		default:
			score += 4
		}
	}
	return score
}
