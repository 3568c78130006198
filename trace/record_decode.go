package trace

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"meshsim/clock"
	"meshsim/sim"
)

// A recordDecoder remembers so many different texts, each of at most so many bytes.
const (
	maxTexts      = 1 << 16
	maxRemembered = 1 << 10
)

// recordDecoder is the inverse of appendRecord and of the links of a binary trace. It
// reuses the event that it fills.
type recordDecoder struct {
	nodes   int // of the header
	event   Event
	records []byte // that follow
	links   []byte
	seq     uint64            // of the next event; 0: the links contain it
	texts   map[string]string // texts that occurred, since most do again and again
	err     error             // the first one of this event
}

var errRecordEnds = errors.New("truncated record")

// open begins a block of events.
func (d *recordDecoder) open(kind byte, content []byte) error {
	if len(content) < eventsHead {
		return errRecordEnds
	}
	length := int(binary.LittleEndian.Uint32(content[8:]))
	if length > len(content)-eventsHead {
		return errRecordEnds
	}
	d.seq = binary.LittleEndian.Uint64(content)
	if (kind == blockRun) != (d.seq != 0) {
		return fmt.Errorf("a block %c can't begin at event #%d", kind, d.seq)
	}
	d.records, d.links = content[eventsHead:eventsHead+length], content[eventsHead+length:]
	return nil
}

// next decodes the next event of the block.
func (d *recordDecoder) next() (*Event, error) {
	e := &d.event
	*e = Event{Because: e.Because[:0], Payload: Payload{Path: e.Path[:0], Voices: e.Voices[:0]}}
	d.err = nil
	d.readLinks(e)
	if e.Kind = Kind(d.byte()); e.Kind == 0 || e.Kind >= KindCount {
		return nil, fmt.Errorf("unknown event kind %d", e.Kind)
	}
	if e.T = clock.Time(d.integer()); e.T < 0 {
		return nil, fmt.Errorf("t: %d is negative", e.T)
	}
	e.Node, e.Peer = d.node(), d.node()
	for _, f := range kinds[e.Kind].fields {
		d.field(f, &e.Payload)
	}
	return e, d.err
}

func (d *recordDecoder) readLinks(e *Event) {
	if d.seq == 0 {
		e.Seq, e.Cause = d.varint(), d.varint()
		for range d.causes() {
			e.Because = append(e.Because, d.varint())
		}
		return
	}
	e.Seq = d.seq
	d.seq++
	distance := d.varint()
	if distance>>1 != 0 {
		e.Cause = e.Seq - distance>>1
	}
	if distance&1 != 0 {
		for range d.causes() {
			e.Because = append(e.Because, e.Seq-d.varint())
		}
	}
}

// causes returns the number of further causes, each of which takes a byte at least.
func (d *recordDecoder) causes() uint64 {
	n := d.varint()
	if n > uint64(len(d.links)) {
		d.fail(errRecordEnds)
		return 0
	}
	return n
}

func (d *recordDecoder) varint() uint64 {
	v, n := binary.Uvarint(d.links)
	if n <= 0 {
		d.fail(errRecordEnds)
		return 0
	}
	d.links = d.links[n:]
	return v
}

// linkedText reads a text that is among the links; see appendLinkedText.
func (d *recordDecoder) linkedText() string {
	n := d.varint()
	if n > uint64(len(d.links)) {
		d.fail(errRecordEnds)
		return ""
	}
	text := string(d.links[:n])
	d.links = d.links[n:]
	return text
}

// field reads one payload field, as appendRecord writes it.
func (d *recordDecoder) field(f *field, p *Payload) {
	switch {
	case f.storage == inRecord, f.storage == ifPresent && f.present(p), f.storage == afterMarker && d.marked(f.marker):
		d.value(f, p)
	case f.storage == inLinks:
		*f.text(p) = d.linkedText()
	}
}

func (d *recordDecoder) value(f *field, p *Payload) {
	switch f.form {
	case formInteger:
		v := d.integer()
		if f.bits == 32 && (v < math.MinInt32 || v > math.MaxInt32) {
			d.fail(fmt.Errorf("%s: %d is out of range", f.name, v))
		}
		f.set(p, v)
	case formBoolean:
		*f.boolean(p) = d.boolean()
	case formText, formJSON:
		*f.text(p) = d.text()
	case formNode:
		*f.node(p) = d.node()
	case formNodeList:
		list := f.nodes(p)
		*list = d.path(*list)
	case formEnum:
		d.fail(f.setEnum(p, d.text()))
	case formID:
		copy(p.ID[:], d.take(len(p.ID)))
	case formFlow:
		if p.Flow.Name = d.text(); p.Flow.Name != "" {
			p.Flow.IsRow = d.boolean()
		}
	}
}

// marked reports whether an optional field follows, and skips its marker.
func (d *recordDecoder) marked(marker byte) bool {
	if len(d.records) == 0 || d.records[0] != marker {
		return false
	}
	d.records = d.records[1:]
	return true
}

// take returns the next n bytes, or as many zeros if the records end before.
func (d *recordDecoder) take(n int) []byte {
	if n > len(d.records) {
		d.fail(errRecordEnds)
		d.records = nil
		return make([]byte, min(n, longestField))
	}
	b := d.records[:n]
	d.records = d.records[n:]
	return b
}

func (d *recordDecoder) byte() byte     { return d.take(1)[0] }
func (d *recordDecoder) integer() int64 { return int64(binary.LittleEndian.Uint64(d.take(8))) }

func (d *recordDecoder) boolean() bool {
	b := d.byte()
	if b > 1 {
		d.fail(fmt.Errorf("%d is neither true nor false", b))
	}
	return b == 1
}

func (d *recordDecoder) node() sim.NodeID {
	id := sim.NodeID(int32(binary.LittleEndian.Uint32(d.take(4))))
	if int(id) >= d.nodes || id < min(sim.NoNode, sim.Everyone) {
		d.fail(fmt.Errorf("node %d is not in the header", id))
		return sim.NoNode
	}
	return id
}

func (d *recordDecoder) path(path []sim.NodeID) []sim.NodeID {
	n := int(binary.LittleEndian.Uint32(d.take(4)))
	if n > len(d.records)/4 {
		d.fail(errRecordEnds)
		return path
	}
	for range n {
		path = append(path, d.node())
	}
	return path
}

func (d *recordDecoder) text() string {
	n := int(binary.LittleEndian.Uint32(d.take(4)))
	if n > len(d.records) {
		d.fail(errRecordEnds)
		return ""
	}
	b := d.take(n)
	text, known := d.texts[string(b)]
	if !known {
		text = string(b)
		if n <= maxRemembered && len(d.texts) < maxTexts {
			d.texts[text] = text
		}
	}
	return text
}

// fail keeps the first error of an event.
func (d *recordDecoder) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}
