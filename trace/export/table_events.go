package export

import (
	"slices"
	"strings"

	"meshsim/trace"
)

var eventsTable = Table{Name: "events", Doc: "an event of the trace", Columns: eventColumns, open: openEvents}

// eventColumns begin with what every event has. Those of the payloads follow from the
// table of kinds: fields of one key share a column.
var eventColumns = slices.Concat(columns(envelopeColumns), payloadColumns)

// addedColumns follow "because" in this order, since programs may read columns by position.
var addedColumns = []string{"used", "rssi_mdb", "end_ns", "try", "senses", "ack", "receivers", "model"}

// eventRow is an event with what it takes to write it down.
type eventRow struct {
	*trace.Event
	names []string
	texts []string // room for the names of a list
}

var envelopeColumns = []column[eventRow]{
	{Column{"seq", Integer, "sequence number of the event, from 1; 0 if it is not part of the digest"}, func(r *eventRow) cell { return integer(r.Seq) }},
	{Column{"t_ns", Integer, "virtual time, ns since the scenario's epoch"}, func(r *eventRow) cell { return integer(r.T) }},
	{Column{"event_type", Text, "kind of event"}, func(r *eventRow) cell { return text(r.Kind.String()) }},
	{Column{"node", Text, "node at which the event happened; empty for network-wide events"}, func(r *eventRow) cell { return text(nameOf(r.names, r.Node)) }},
	{Column{"peer", Text, "the other node involved, if any"}, func(r *eventRow) cell { return text(nameOf(r.names, r.Peer)) }},
	{Column{"cause", Integer, "seq of the event that triggered this one; 0 if none"}, func(r *eventRow) cell { return integer(r.Cause) }},
}

var becauseColumn = []column[eventRow]{
	{Column{"because", Integers, "seq of other events that contributed to this one"}, func(r *eventRow) cell {
		return cell{integers: r.Because, null: len(r.Because) == 0}
	}},
}

// payloadColumns are a column for each key that a payload can have, and one for "because".
var payloadColumns = func() (all []Column) {
	for _, k := range trace.Kinds() {
		for _, f := range k.Fields() {
			name := columnOf(f)
			if i := columnIndex(all, name); i < 0 {
				all = append(all, Column{name, typeOf(f), f.Doc()})
			} else if !strings.Contains(all[i].Doc, f.Doc()) {
				all[i].Doc += "; " + f.Doc()
			}
		}
	}
	all = append(all, becauseColumn[0].Column)
	slices.SortStableFunc(all, func(a, b Column) int { return slices.Index(addedColumns, a.Name) - slices.Index(addedColumns, b.Name) })
	return all
}()

// payloadCells say by kind which fields go where.
var payloadCells = func() [][]payloadCell {
	cells := make([][]payloadCell, len(trace.Kinds())+1)
	for _, k := range trace.Kinds() {
		for _, f := range k.Fields() {
			cells[k] = append(cells[k], payloadCell{columnIndex(eventColumns, columnOf(f)), f, f.Type()})
		}
	}
	return cells
}()

var becauseIndex = columnIndex(eventColumns, "because")

func columnIndex(all []Column, name string) int {
	return slices.IndexFunc(all, func(c Column) bool { return c.Name == name })
}

// columnOf returns the name of the column for a field, which may not be that of another
// column: the event_type in the payload of a program's event.
func columnOf(f trace.Field) string {
	name := f.String()
	if slices.ContainsFunc(envelopeColumns, func(c column[eventRow]) bool { return c.Name == name }) {
		return "payload_" + name
	}
	return name
}

// payloadCell is a field with the column that it goes to.
type payloadCell struct {
	column int
	field  trace.Field
	kind   trace.FieldType
}

func typeOf(f trace.Field) Type {
	switch f.Type() {
	case trace.BooleanField:
		return Boolean
	case trace.TextField, trace.JSONField, trace.NodeField:
		return Text
	case trace.NodeListField:
		return Texts
	}
	return Integer
}

// payload is the value of a field of the event.
func (r *eventRow) payload(p *payloadCell) cell {
	v, ok := p.field.In(r.Event)
	switch {
	case !ok:
		return null
	case p.kind == trace.NodeField:
		return text(nameOf(r.names, v.Node))
	case p.kind == trace.NodeListField:
		r.texts = r.texts[:0]
		for _, id := range v.Nodes {
			r.texts = append(r.texts, nameOf(r.names, id))
		}
		return cell{texts: r.texts}
	case p.kind == trace.TextField || p.kind == trace.JSONField:
		return text(v.Text)
	}
	return cell{integer: v.Integer, boolean: v.Boolean}
}

// events writes a row for each event.
type events struct {
	row eventRow
	cut *chosen
	out rowWriter
}

func openEvents(r *Run, out rowWriter) rows {
	return &events{row: eventRow{names: r.Header.Names}, cut: r.chosen, out: out}
}

func (t *events) Emit(e *trace.Event) {
	if !t.cut.has(e) {
		return
	}
	t.row.Event = e
	writeCells(t.out, 0, envelopeColumns, &t.row)
	for i := range payloadCells[e.Kind] {
		p := &payloadCells[e.Kind][i]
		t.out.cell(p.column, t.row.payload(p))
	}
	writeCells(t.out, becauseIndex, becauseColumn, &t.row)
	t.out.endRow()
}

func (t *events) finish() {}
