package trace

import (
	"encoding/binary"
	"io"
)

// NewBinaryWriter is like NewWriter, but the trace is binary: it costs a fraction of the
// time, and less than a third of the space. NewReader reads both.
func NewBinaryWriter(w io.Writer, names []string, h Header, f Filter) (*Writer, error) {
	line, err := headerLine(names, &h, f)
	if err != nil {
		return nil, err
	}
	t := &Writer{w: w, filter: f, buf: make([]byte, 0, writeBatch+writeBatch/4), binary: &recordWriter{}}
	t.buf = append(t.buf, binaryMagic...)
	t.block(blockHeader, line)
	t.flush()
	return t, t.err
}

// recordWriter is what a Writer of a binary trace needs besides its buffer.
type recordWriter struct {
	digest  *Digest // of the run that is traced as a whole; nil until Follow
	first   uint64  // seq of the first event in links
	links   []byte
	records []byte // of selected events
}

// Follow lets the trace take its records from the digest of the run, unless it contains
// only a selection. It reports whether it does: then Emit is only for events outside the
// record.
func (w *Writer) Follow(d *Digest) bool {
	f := &w.filter
	if w.binary == nil || f.Level != LevelAll || f.From != 0 || f.To != 0 || len(f.Nodes) != 0 {
		return false
	}
	w.binary.digest, d.trace = d, w
	return true
}

// link notes the links of an event whose record comes later, by writeRecords.
func (w *Writer) link(e *Event) {
	b := w.binary
	if len(b.links) == 0 {
		b.first = e.Seq
	}
	distance := uint64(0)
	if e.Cause != 0 {
		distance = e.Seq - e.Cause
	}
	if len(e.Because) == 0 {
		b.links = appendLinkedText(binary.AppendUvarint(b.links, distance<<1), e)
		return
	}
	b.links = binary.AppendUvarint(b.links, distance<<1|1)
	b.links = binary.AppendUvarint(b.links, uint64(len(e.Because)))
	for _, cause := range e.Because {
		b.links = binary.AppendUvarint(b.links, e.Seq-cause)
	}
	b.links = appendLinkedText(b.links, e)
}

// appendLinkedText appends what a record leaves out because the digest must not depend on
// it: the error of a program.
func appendLinkedText(b []byte, e *Event) []byte {
	if e.Kind != ProgramAnswer {
		return b
	}
	return append(binary.AppendUvarint(b, uint64(len(e.Why))), e.Why...)
}

// writeRecords writes the records of the events that were linked.
func (w *Writer) writeRecords(records []byte) {
	w.events(blockRun, w.binary.first, records)
}

// emitSelected writes an event that does not come from the digest.
func (w *Writer) emitSelected(e *Event) {
	b := w.binary
	if b.digest != nil {
		b.digest.flush() // the events before this one
	}
	b.links = binary.AppendUvarint(b.links, e.Seq)
	b.links = binary.AppendUvarint(b.links, e.Cause)
	b.links = binary.AppendUvarint(b.links, uint64(len(e.Because)))
	for _, cause := range e.Because {
		b.links = binary.AppendUvarint(b.links, cause)
	}
	b.links = appendLinkedText(b.links, e)
	if b.records = appendRecord(b.records, e); b.digest != nil || len(b.records) >= digestBatch {
		w.flushSelected()
	}
}

func (w *Writer) flushSelected() {
	if len(w.binary.records) > 0 {
		w.events(blockSelected, 0, w.binary.records)
		w.binary.records = w.binary.records[:0]
	}
}

// events writes a block of events with the links noted so far.
func (w *Writer) events(kind byte, first uint64, records []byte) {
	links := w.binary.links
	w.binary.links = links[:0]
	if w.err != nil {
		return
	}
	w.buf = append(w.buf, kind)
	w.buf = binary.LittleEndian.AppendUint32(w.buf, uint32(eventsHead+len(records)+len(links)))
	w.buf = binary.LittleEndian.AppendUint64(w.buf, first)
	w.buf = binary.LittleEndian.AppendUint32(w.buf, uint32(len(records)))
	w.buf = append(append(w.buf, records...), links...)
	w.flushFull()
}

func (w *Writer) block(kind byte, content []byte) {
	w.buf = append(w.buf, kind)
	w.buf = binary.LittleEndian.AppendUint32(w.buf, uint32(len(content)))
	w.buf = append(w.buf, content...)
}
