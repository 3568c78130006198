package trace

import (
	"slices"

	"meshsim/sim"
)

// Most of a trace is what the events of an envelope have in common. This file keeps that
// text from one event to the next. The bytes are the same as those of encoder.fields,
// which follows the table of kinds.

// envelopeTexts is the number of envelopes whose text is kept; a later one with the same
// slot replaces an earlier one.
const envelopeTexts = 1 << 11

// commonFields is the number of fields that all events of an envelope begin with.
var commonFields = len(ofEnvelope())

// envelopeText is the text of the common fields, without hops.
type envelopeText struct {
	// What the text says:
	id                  EnvelopeID
	typ                 string
	control             bool
	origin, destination sim.NodeID
	size, n             int64
	flow                Flow
	path                []sim.NodeID

	head []byte // up to the last node of the path
	tail []byte // after hops
}

// envelope appends the common fields of an event of an envelope.
func (c *encoder) envelope(b []byte, e *Event) []byte {
	if c.texts == nil {
		c.texts = make([]envelopeText, envelopeTexts)
	}
	slot := uint(e.Hint) // in a run, these are few and differ for all envelopes under way
	if slot == 0 {
		slot = uint(e.ID[15]) | uint(e.ID[14])<<8
	}
	t := &c.texts[slot%envelopeTexts]
	if !t.fits(&e.Payload) {
		c.render(t, e)
	}
	for _, node := range e.Path[len(t.path):] { // the hops since the last event
		t.head = append(append(t.head, ','), c.names.of(node)...)
		t.path = append(t.path, node)
	}
	b = append(append(b, t.head...), `],"hops":`...)
	b = appendInt(b, HopsOf(e.Path))
	return append(b, t.tail...)
}

// fits reports whether the text is that of p, or of an earlier part of its path.
func (t *envelopeText) fits(p *Payload) bool {
	return t.id == p.ID && t.typ == p.Type && t.control == p.Control && t.origin == p.Origin && t.destination == p.Destination &&
		t.size == p.Size && t.flow == p.Flow && t.n == p.N &&
		len(t.path) > 0 && len(t.path) <= len(p.Path) && slices.Equal(t.path, p.Path[:len(t.path)])
}

// render makes the text anew.
func (c *encoder) render(t *envelopeText, e *Event) {
	t.id, t.typ, t.control, t.origin, t.destination = e.ID, e.Type, e.Control, e.Origin, e.Destination
	t.size, t.flow, t.n, t.path = e.Size, e.Flow, e.N, append(t.path[:0], e.Path...)
	row := kinds[e.Kind].fields[:commonFields]
	path, size := slices.Index(row, fieldPath), slices.Index(row, fieldSize)
	t.head = c.fields(t.head[:0], e, row[:path+1])
	t.head = t.head[:len(t.head)-1] // without the bracket
	t.tail = c.fields(append(t.tail[:0], ','), e, row[size:])
}
