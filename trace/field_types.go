package trace

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/sim"
)

// field is a row of the table of fields.
type field struct {
	name string // key in the JSON payload
	key  string // the name as JSON, between a comma and a colon
	doc  string
	form form

	// The accessors. Only those for the field's form are set.
	text    func(*Payload) *string
	boolean func(*Payload) *bool
	node    func(*Payload) *sim.NodeID
	nodes   func(*Payload) *[]sim.NodeID
	get     func(*Payload) int64 // an integer, or the index of an enum value
	set     func(*Payload, int64)
	equal   func(p, q *Payload) bool

	bits   int      // size of an integer's member
	values []string // names of an enum's values

	present  func(*Payload) bool // whether a JSON trace shows the field; nil if it always does
	storage  storage
	marker   byte   // for afterMarker
	mismatch string // for ifPresent: the error if a trace contradicts the condition
}

// form is the type of a field's value. Every encoder and decoder has a case for each form.
type form uint8

const (
	formInteger form = iota
	formBoolean
	formText
	formJSON // JSON text, which a JSON trace embeds verbatim
	formNode
	formNodeList
	formEnum // written as the name of the value
	formID
	formFlow
)

// storage says whether and how an event's binary record contains a field.
type storage uint8

const (
	inRecord    storage = iota // always
	ifPresent                  // only if present, which earlier fields determine
	afterMarker                // only if present, and then after a marker byte
	derived                    // never: the value follows from other fields
	inLinks                    // never: the text may vary between machines; see appendLinkedText
)

// newField completes a row whose member is comparable.
func newField[T comparable](f field, name string, member func(*Payload) *T, doc string) *field {
	f.equal = func(p, q *Payload) bool { return *member(p) == *member(q) }
	return f.named(name, doc)
}

func (f *field) named(name, doc string) *field {
	f.name, f.key, f.doc = name, `,"`+name+`":`, doc
	return f
}

func integerField[T ~int32 | ~int64 | ~uint64](name string, member func(*Payload) *T, doc string) *field {
	f := newField(field{form: formInteger, bits: 64}, name, member, doc)
	f.get = func(p *Payload) int64 { return int64(*member(p)) }
	f.set = func(p *Payload, v int64) { *member(p) = T(v) }
	if wide := int64(1) << 32; T(wide) == 0 {
		f.bits = 32
	}
	return f
}

func enumField[T ~uint8](name string, member func(*Payload) *T, values []string, doc string) *field {
	f := newField(field{form: formEnum, values: values}, name, member, doc)
	f.get = func(p *Payload) int64 { return int64(*member(p)) }
	f.set = func(p *Payload, v int64) { *member(p) = T(v) }
	return f
}

func booleanField(name string, member func(*Payload) *bool, doc string) *field {
	return newField(field{form: formBoolean, boolean: member}, name, member, doc)
}

func textField(name string, member func(*Payload) *string, doc string) *field {
	return newField(field{form: formText, text: member}, name, member, doc)
}

func jsonField(name string, member func(*Payload) *string, doc string) *field {
	return newField(field{form: formJSON, text: member}, name, member, doc)
}

func nodeField(name string, member func(*Payload) *sim.NodeID, doc string) *field {
	return newField(field{form: formNode, node: member}, name, member, doc)
}

func nodeListField(name string, member func(*Payload) *[]sim.NodeID, doc string) *field {
	equal := func(p, q *Payload) bool { return slices.Equal(*member(p), *member(q)) }
	return (&field{form: formNodeList, nodes: member, equal: equal}).named(name, doc)
}

func idField(name, doc string) *field {
	return newField(field{form: formID}, name, func(p *Payload) *EnvelopeID { return &p.ID }, doc)
}

func flowField(name, doc string) *field {
	equal := func(p, q *Payload) bool { return p.Flow.Recorded() == q.Flow.Recorded() }
	return (&field{form: formFlow, present: hasFlow, equal: equal}).named(name, doc)
}

func hopsField(name, doc string) *field {
	get := func(p *Payload) int64 { return HopsOf(p.Path) }
	return (&field{form: formInteger, bits: 64, get: get, storage: derived}).named(name, doc)
}

// omitEmpty omits the field from JSON traces when its value is zero or empty.
func (f *field) omitEmpty() *field {
	empty := new(Payload)
	f.present = func(p *Payload) bool { return !f.equal(p, empty) }
	return f
}

// optional omits an empty field from the record as well, so adding it to a kind keeps the
// digests of runs that never set it. Optional fields come last in their kind, each with a
// different marker.
func (f *field) optional(marker byte) *field {
	f.marker = marker
	return f.omitEmpty().stored(afterMarker)
}

// onlyIf includes the field only under a condition on earlier fields of the event.
func (f *field) onlyIf(condition func(*Payload) bool, mismatch string) *field {
	f.present, f.mismatch = condition, mismatch
	return f.stored(ifPresent)
}

func (f *field) stored(s storage) *field {
	f.storage = s
	return f
}

// absent reports whether a JSON trace omits the field.
func (f *field) absent(p *Payload) bool { return f.present != nil && !f.present(p) }

// setEnum sets an enum field to the value with this name.
func (f *field) setEnum(p *Payload, name string) error {
	i := slices.Index(f.values, name)
	if i < 0 {
		return fmt.Errorf("unknown value %.40q", strings.Clone(name)) // the clone keeps the caller's name off the heap
	}
	f.set(p, int64(i))
	return nil
}

// allFields lists the fields of all kinds, each once.
var allFields = func() (all []*field) {
	for _, row := range kinds {
		for _, f := range row.fields {
			if !slices.Contains(all, f) {
				all = append(all, f)
			}
		}
	}
	return all
}()

// Equal reports whether all fields are equal.
func (p *Payload) Equal(q *Payload) bool {
	for _, f := range allFields {
		if f.storage != derived && !f.equal(p, q) {
			return false
		}
	}
	return true
}
