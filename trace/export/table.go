package export

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// Table is a table that a format with tables can hold.
type Table struct {
	Name    string
	Doc     string // what a row is
	Columns []Column

	open func(*Run, rowWriter) rows
}

// Tables are all tables.
var Tables = []Table{
	eventsTable,
	messagesTable,
	nodesTable,
	linksTable,
	flowsTable,
	sessionsTable,
	secondsTable,
	deliveriesTable,
	positionsTable,
	radiosTable,
	trustTable,
	queuesTable,
}

// Column is a column of a table.
type Column struct {
	Name string
	Type Type
	Doc  string
}

// Type says what the cells of a column hold.
type Type uint8

const (
	Integer Type = iota
	Boolean
	Text
	Integers // a list
	Texts    // a list
	Real     // a number with a fraction
)

func (t Type) String() string {
	return [...]string{"integer", "boolean", "text", "list of integers", "list of strings", "number"}[t]
}

// cell is a value in a row: the member that its column's type names.
type cell struct {
	null     bool
	integer  int64
	real     float64
	boolean  bool
	text     string
	integers []uint64
	texts    []string
}

var null = cell{null: true}

func integer[T ~int32 | ~int64 | ~uint64](v T) cell { return cell{integer: int64(v)} }

// text is a text; there is no difference between an empty one and none.
func text(s string) cell { return cell{text: s, null: s == ""} }

// meanOf and maxOf are null if there are no times.
func meanOf(d *delivery.Durations) cell { return cell{integer: int64(d.Mean()), null: d.Count == 0} }
func maxOf(d *delivery.Durations) cell  { return cell{integer: int64(d.Max), null: d.Count == 0} }

// rowWriter writes a table: the cells of a row by their columns, then its end. A cell that
// it does not get is null. What it gets is valid during the call only.
type rowWriter interface {
	cell(column int, c cell)
	endRow()
}

// rows is a sink that writes rows; finish writes those that had to wait for the end.
type rows interface {
	trace.Sink
	finish()
}

// column is a Column with what fills it.
type column[T any] struct {
	Column
	value func(*T) cell
}

// columns are those of a table, for whom the values are of no interest.
func columns[T any](all []column[T]) []Column {
	described := make([]Column, len(all))
	for i := range all {
		described[i] = all[i].Column
	}
	return described
}

// writeRow writes one row.
func writeRow[T any](w rowWriter, all []column[T], of *T) {
	writeCells(w, 0, all, of)
	w.endRow()
}

// writeCells writes cells of a row from a column on.
func writeCells[T any](w rowWriter, first int, all []column[T], of *T) {
	for i := range all {
		w.cell(first+i, all[i].value(of))
	}
}

// tableOf finds the table that a run is exported as.
func tableOf(r *Run) (*Table, error) {
	if r.Table == "" {
		return &Tables[0], nil
	}
	i := slices.IndexFunc(Tables, func(t Table) bool { return t.Name == r.Table })
	if i < 0 {
		return nil, fmt.Errorf("unknown table %q; allowed: %s", r.Table, strings.Join(TableNames(), " "))
	}
	return &Tables[i], nil
}

// TableNames are the names of all tables.
func TableNames() []string {
	names := make([]string, len(Tables))
	for i := range Tables {
		names[i] = Tables[i].Name
	}
	return names
}

// nameOf is what a trace writes for a node.
func nameOf(names []string, id sim.NodeID) string {
	switch id {
	case sim.Everyone:
		return "*"
	case sim.NoNode:
		return ""
	}
	return names[id]
}
