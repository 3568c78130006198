package trace

import (
	"time"

	"meshsim/sim"
)

// Field is a payload field. It lets other packages write events in their own formats.
type Field struct{ field *field }

// FieldType is the type of a field's value.
type FieldType uint8

const (
	IntegerField FieldType = iota
	BooleanField
	TextField
	NodeField     // the number of a node
	NodeListField // the numbers of nodes
	JSONField     // any JSON, as text
)

// Value is the value of a field in an event. The member for the field's type is set.
type Value struct {
	Integer int64
	Boolean bool
	Text    string
	Node    sim.NodeID
	Nodes   []sim.NodeID // shared with the event
}

// Fields lists the payload fields of the kind, in the order of a trace.
func (k Kind) Fields() []Field {
	all := make([]Field, 0, len(kinds[k].fields))
	for _, f := range kinds[k].fields {
		all = append(all, Field{f})
	}
	return all
}

// String returns the field's key in a trace. Fields of different kinds may share one.
func (f Field) String() string { return f.field.name }

// Doc describes the field, with its unit.
func (f Field) Doc() string { return f.field.doc }

// Type returns the type of the field's value.
func (f Field) Type() FieldType { return fieldTypes[f.field.form] }

var fieldTypes = [...]FieldType{
	formInteger: IntegerField, formBoolean: BooleanField, formNode: NodeField, formNodeList: NodeListField, formJSON: JSONField,
	formText: TextField, formEnum: TextField, formID: TextField, formFlow: TextField,
}

// In returns the field's value in an event whose kind has the field; ok is false if a
// trace would omit it.
func (f Field) In(e *Event) (v Value, ok bool) {
	row, p := f.field, &e.Payload
	if row.absent(p) {
		return Value{}, false
	}
	switch row.form {
	case formInteger:
		v.Integer = row.get(p)
	case formBoolean:
		v.Boolean = *row.boolean(p)
	case formText, formJSON:
		v.Text = *row.text(p)
	case formNode:
		v.Node = *row.node(p)
	case formNodeList:
		v.Nodes = *row.nodes(p)
	case formEnum:
		v.Text = row.values[row.get(p)]
	case formID:
		v.Text = p.ID.String()
	case formFlow:
		v.Text = p.Flow.Name
	}
	return v, true
}

// Lines renders events as lines of a trace.
type Lines struct{ encoder encoder }

// NewLines returns a renderer for events of a run with these nodes and this epoch.
func NewLines(names []string, epoch time.Time) *Lines { return &Lines{newEncoder(names, epoch)} }

// Append appends the event's line, without a line feed.
func (l *Lines) Append(b []byte, e *Event) []byte { return l.encoder.event(b, e) }
