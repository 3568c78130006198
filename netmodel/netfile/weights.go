package netfile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"meshsim/internal/diagnostic"
)

const maxWeight = 1e12 // keeps sums finite

// ReadWeights reads a column of a table of nodes, by node id. An empty cell is 0. The ids are in the
// column that names the most nodes. weights is nil if the table lacks the column.
func ReadWeights(text, column string, assume *Assumptions, isNode func(string) bool) (weights map[string]float64, problems []diagnostic.Diagnostic) {
	t := readHeader(text, []Column{{Name: column, Required: true}}, assume, func(string, []string) string { return "" })
	if t.Problem != nil || t.Header == nil || t.Places[0] < 0 {
		return nil, nil
	}
	t.numeric = t.Places
	t.survey(assume)
	weights, problems = map[string]float64{}, t.Notes
	ids := t.idColumn(isNode)
	for row := range t.Rows() {
		if t.Repeats(row) {
			continue
		}
		id, cell := cellAt(row, ids), t.cell(row, 0)
		weight, err := strconv.ParseFloat(t.Decimal.plain(cmp.Or(cell, "0")), 64)
		_, repeated := weights[id]
		p := diagnostic.Diagnostic{Line: row.Line, Message: cmp.Or(row.Error, t.Surplus(row))}
		switch {
		case p.Message != "":
		case !isNode(id):
			p.Message, p.Warning = fmt.Sprintf("%q is not a node; ignored", id), true
		case repeated:
			p.Message = fmt.Sprintf("%q has a second row; weights need one row per node", id)
		case err == nil && weight >= 0 && weight <= maxWeight:
			weights[id] = weight
			continue
		default:
			p.Message = fmt.Sprintf("%s = %q: is not a number from 0 to %g", column, cell, maxWeight)
		}
		problems = append(problems, p)
	}
	return weights, problems
}

// idColumn returns the first of the columns that name the most nodes, apart from those of t.Columns.
func (t *Table) idColumn(isNode func(string) bool) int {
	named := make([]int, len(t.Header))
	for row := range t.Rows() {
		for i, cell := range row.Cells {
			if i < len(named) && !slices.Contains(t.Places, i) && isNode(cell) {
				named[i]++
			}
		}
	}
	return slices.Index(named, slices.Max(named))
}
