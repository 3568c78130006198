package suspects

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// This file compares two versions of a table of links. A change is undone in the table, which is then read again,
// so that labels and parallel links count too.

// WholeRow is the Property of a row whose nodes have another link, with or without it.
const WholeRow = "row"

// rowChanges aligns the rows of two tables.
type rowChanges struct {
	name  string // of the file, as in the scenario
	table *netfile.LinkRows
	rows  []rowChange
}

// rowChange is a row of either table, or of both.
type rowChange struct {
	ends     ends
	line     int      // in the present table, or 0
	now, was []string // nil if that table lacks the row
}

// rowEdit undoes one cell of a row, or the addition or removal of the row.
type rowEdit struct {
	row    int
	column int // −1 for the whole row
}

// rowChangesOf returns nil unless both maps are tables with the same columns. It also does if a link that has several
// rows has changed, since no single measurement is the cause then. nowLinks and wasLinks are the links of the tables.
func rowChangesOf(s, old *schema.Scenario, nowLinks, wasLinks *network) *rowChanges {
	now, was := topology.RowsOfMap(s), topology.RowsOfMap(old)
	if now == nil || was == nil || now.Header == nil || !slices.Equal(now.Header, was.Header) {
		return nil
	}
	repeatedRows := func(table *netfile.LinkRows) (rows [][]string) {
		for _, row := range table.Rows {
			if now.Repeated[row.Ends] || was.Repeated[row.Ends] {
				rows = append(rows, row.Cells)
			}
		}
		return rows
	}
	if !slices.EqualFunc(repeatedRows(now), repeatedRows(was), slices.Equal) {
		return nil
	}
	c := &rowChanges{name: s.Topology.Kind.(schema.LinkFile).Path, table: now}
	byEnds := map[ends][]int{} // the rows without a partner
	for i, row := range now.Rows {
		c.rows = append(c.rows, rowChange{ends: row.Ends, line: row.Line, now: c.padded(row.Cells)})
		byEnds[row.Ends] = append(byEnds[row.Ends], i)
	}
	unmatched := c.match(slices.Clone(was.Rows), byEnds)
	for i := range unmatched {
		row, pair := &unmatched[i], ends(unmatched[i].Ends).pair()
		isSwapped := len(byEnds[ends{row.Ends[1], row.Ends[0]}]) > 0 && nowLinks.directions(pair) == wasLinks.directions(pair)
		if a, b := now.EndColumns[0], now.EndColumns[1]; isSwapped {
			row.Cells = slices.Clone(row.Cells)
			row.Cells[a], row.Cells[b] = row.Cells[b], row.Cells[a]
			row.Ends[0], row.Ends[1] = row.Ends[1], row.Ends[0]
		}
	}
	for _, row := range c.match(unmatched, byEnds) {
		c.rows = append(c.rows, rowChange{ends: row.Ends, was: c.padded(row.Cells)})
	}
	return c
}

// match gives earlier rows to the present ones with the same ends, the most similar first. It returns the others.
func (c *rowChanges) match(earlier []netfile.LinkRow, byEnds map[ends][]int) (unmatched []netfile.LinkRow) {
	for allowed := 0; allowed <= len(c.table.Header) && len(earlier) > 0; allowed++ {
		earlier = slices.DeleteFunc(earlier, func(row netfile.LinkRow) bool {
			cells, candidates := c.padded(row.Cells), byEnds[row.Ends]
			k := slices.IndexFunc(candidates, func(i int) bool { return len(changedColumns(c.rows[i].now, cells)) <= allowed })
			if k >= 0 {
				c.rows[candidates[k]].was = cells
				byEnds[row.Ends] = slices.Delete(candidates, k, k+1)
			}
			return k >= 0
		})
	}
	return earlier
}

func (c *rowChanges) padded(cells []string) []string {
	return append(slices.Clip(cells), make([]string, max(len(c.table.Header)-len(cells), 0))...)
}

func changedColumns(now, was []string) (columns []int) {
	for i := range min(len(now), len(was)) {
		if now[i] != was[i] {
			columns = append(columns, i)
		}
	}
	return columns
}

// undo embeds the table with some changes undone.
func (c *rowChanges) undo(table map[string]any, edits []rowEdit) {
	rows := make([][]string, len(c.rows))
	for i, row := range c.rows {
		rows[i] = slices.Clone(row.now)
	}
	for _, e := range edits {
		if was := c.rows[e.row].was; e.column < 0 {
			rows[e.row] = was
		} else {
			rows[e.row][e.column] = was[e.column]
		}
	}
	const byteOrderMark = "\uFEFF" // it overrules an assumed encoding
	embed(table, c.name, []byte(byteOrderMark+c.table.With(rows)))
}

// compareRows adds the suspects of two tables, whose links are now and was.
func (l *list) compareRows(c *rowChanges, now, was *network) {
	rowsOf := map[ends]int{}
	edits := map[int]map[ends][]rowEdit{} // by column, and then by pair
	for i, row := range c.rows {
		rowsOf[row.ends]++
		columns := changedColumns(row.now, row.was)
		if row.now == nil || row.was == nil {
			columns = []int{-1}
		}
		for _, column := range columns {
			if edits[column] == nil {
				edits[column] = map[ends][]rowEdit{}
			}
			edits[column][row.ends.pair()] = append(edits[column][row.ends.pair()], rowEdit{i, column})
		}
	}
	first := len(l.all)
	for _, column := range slices.Sorted(maps.Keys(edits)) {
		earlier := was
		if column >= 0 {
			earlier = l.mapWithout(c, slices.Concat(slices.Collect(maps.Values(edits[column]))...))
		}
		for pair, ofPair := range edits[column] {
			described := &list{scenario: l.scenario}
			if isPlain := rowsOf[pair] < 2 && rowsOf[pair.both()[1]] < 2; earlier != nil && (isPlain || column < 0) {
				described.compareLink(pair, now, earlier)
			}
			l.addRowEdits(c, now, ofPair, described.all)
		}
	}
	slices.SortStableFunc(l.all[first:], func(a, b *Suspect) int { return compareEnds(a.Ends, b.Ends) })
}

// mapWithout returns the links of the table with some changes undone, or nil if it is then invalid.
func (l *list) mapWithout(c *rowChanges, edits []rowEdit) *network {
	undone, err := load.With(l.scenario, schema.WithEdit(func(table map[string]any) { c.undo(table, edits) }))
	if err != nil {
		return nil
	}
	return mapOf(undone)
}

// addRowEdits adds the suspects for one column of one pair's rows. described has the differences that they make to
// its link, with directions and units. If those don't match the rows, the suspects quote the cells.
func (l *list) addRowEdits(c *rowChanges, now *network, edits []rowEdit, described []*Suspect) {
	add := func(s *Suspect, edits ...rowEdit) {
		s.editLinks, s.rows, s.rowEdits = nil, c, edits
		s.Line = cmp.Or(c.rows[edits[0].row].line, s.Line)
		l.all = append(l.all, s)
	}
	if edits[0].column < 0 {
		described = slices.DeleteFunc(described, func(s *Suspect) bool { return s.Property != "" })
	}
	if len(described) == 1 {
		add(described[0], edits...)
		return
	}
	for _, e := range edits {
		row := c.rows[e.row]
		isOfRow := func(s *Suspect) bool { return s.Name == row.ends.directedName() }
		if i := slices.IndexFunc(described, isOfRow); i >= 0 && len(described) == len(edits) {
			add(described[i], e)
			continue
		}
		s := (&list{}).addLink(now, row.ends, nil)
		if e.column < 0 {
			s.Property, s.Now, s.Reference = WholeRow, quoteRow(row.now), quoteRow(row.was)
			s.Line = row.line
		} else {
			s.Property = diagnostic.OneLine(c.table.Header[e.column])
			s.Now, s.Reference = schema.Quote(row.now[e.column]), schema.Quote(row.was[e.column])
		}
		add(s, e)
	}
}

func quoteRow(cells []string) string {
	if cells == nil {
		return ""
	}
	return schema.Quote(strings.Join(cells, ","))
}
