package topology

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/layout"
)

func (g *Builder) linkLabels(m *Mesh) map[Ends]netfile.Settings {
	labels := map[Ends]netfile.Settings{}
	for i := range g.Links {
		if d := &g.Links[i]; d.labels != nil {
			labels[g.endsIn(m, d.Ends)] = *d.labels
		}
	}
	return labels
}

func hasColumn(columns []string, header string) bool {
	return slices.ContainsFunc(columns, func(column string) bool { return strings.EqualFold(column, header) })
}

// cellsIn returns a link's cells in a column. It has several if several rows describe it.
func cellsIn(labels netfile.Settings, column string) (cells []string) {
	for _, label := range labels {
		if strings.EqualFold(label.Key, column) {
			cells = append(cells, label.Value)
		}
	}
	return cells
}

// valuesIn returns all that a link's cells in a column list.
func valuesIn(labels netfile.Settings, column string) (values []string) {
	for _, cell := range cellsIn(labels, column) {
		values = append(values, splitCell(cell)...)
	}
	return values
}

// hasLabel reports whether a link's cell in a column is a value, or lists it. "" stands for an empty cell.
func hasLabel(labels netfile.Settings, column, value string) bool {
	cells, wanted := cellsIn(labels, column), layout.PlainName(value)
	if cells == nil {
		return wanted == ""
	}
	return slices.ContainsFunc(append(cells, valuesIn(labels, column)...), func(v string) bool { return layout.PlainName(v) == wanted })
}

// splitCell returns the values that a cell lists. Slashes, and spaces between words, belong to the names of ports and streets.
func splitCell(cell string) (values []string) {
	marks := ""
	if bracketedList.MatchString(cell) {
		cell, marks = cell[1:len(cell)-1], `'"`
	}
	for part := range strings.FieldsFuncSeq(cell, netfile.IsListSeparator) {
		part = strings.Trim(strings.TrimSpace(part), marks)
		switch {
		case netfile.IsNothing(part):
		case strings.Trim(part, "0123456789 \t") == "":
			values = append(values, strings.Fields(part)...)
		default:
			values = append(values, part)
		}
	}
	return values
}

// bracketedList matches a list as JSON and Python write it.
var bracketedList = regexp.MustCompile(`^(\[[^\[\]]*\]|\([^()]*\)|\{[^{}]*\}|\('.*'\))$`)
