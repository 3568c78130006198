package trace

import (
	"encoding/binary"

	"meshsim/sim"
)

// Nearly all events of a run are about envelopes. This file writes their records
// without loops, by stores of fixed size. The bytes are the same as those of
// appendRecord, which follows the table of kinds.

// longestField is the largest number of bytes that a single store writes.
const longestField = 32

// recordBuf holds a batch of records. It is so large that any 16-bit index is in range
// for a store of fixed size, which saves bounds checks. The part beyond a batch is
// hardly ever touched.
type recordBuf [1<<16 + longestField]byte

// FitsDigestBuffer reports whether the record of an envelope_* event is smaller than a batch, so
// that it can be written in place. 256 bytes are more than enough for everything except
// path, type and flow.
func FitsDigestBuffer(e *Event) bool {
	return 256+4*len(e.Path)+len(e.Type)+len(e.Flow.Name) < digestBatch
}

// emitInPlace writes the record of an envelope_* event directly to the buffer.
func (d *Digest) emitInPlace(e *Event) {
	_, end := putEnvelope(d.buf, putHead(d.buf, d.n, e), e)
	d.n = putRest(d.buf, end, e)
	d.flushFull()
}

// flushFull hashes the records if they fill a batch.
func (d *Digest) flushFull() {
	if d.n >= digestBatch {
		d.flush()
	}
}

// headLength is the length of what putHead writes.
const headLength = 1 + 8 + 4 + 4

// putHead writes what all records begin with.
func putHead(b *recordBuf, i uint16, e *Event) uint16 {
	b[i] = byte(e.Kind)
	i = putInt(b, i+1, int64(e.T))
	i = putNode(b, i, e.Node)
	return putNode(b, i, e.Peer)
}

// putEnvelope writes the fields that all envelope_* events have. It returns where the path
// ends, and where they all do.
func putEnvelope(b *recordBuf, i uint16, e *Event) (path, end uint16) {
	*(*EnvelopeID)(b[i:]) = e.ID
	i = putString(b, i+uint16(len(e.ID)), e.Type)
	b[i] = recordBool(e.Control)
	i = putNode(b, i+1, e.Origin)
	i = putNode(b, i, e.Destination)
	i = putLength(b, i, len(e.Path))
	for _, node := range e.Path {
		i = putNode(b, i, node)
	}
	path = i
	i = putInt(b, i, e.Size)
	i = putString(b, i, e.Flow.Name)
	if e.Flow.Name != "" {
		b[i] = recordBool(e.Flow.IsRow)
		i = putInt(b, i+1, e.N)
	}
	return path, i
}

// putRest writes the fields that only some kinds of envelope_* events have.
func putRest(b *recordBuf, i uint16, e *Event) uint16 {
	switch e.Kind {
	case EnvelopeSent:
		if i = putInt(b, i, int64(e.Copies)); e.Skew != 0 {
			b[i] = markOptional
			i = putInt(b, i+1, int64(e.Skew))
		}
	case EnvelopeTransmitted:
		i = putInt(b, i, int64(e.Copy))
		i = putInt(b, i, int64(e.Start))
		if i = putInt(b, i, int64(e.Arrive)); e.RSSI != 0 {
			b[i] = markOptional
			i = putInt(b, i+1, int64(e.RSSI))
		}
	case EnvelopeForwarded:
		i = putInt(b, i, int64(e.Copy))
		i = putInt(b, i, int64(e.Copies))
		b[i] = recordBool(e.Injected)
		i++
	case EnvelopeDelivered:
		i = putInt(b, i, int64(e.Copy))
		i = putInt(b, i, int64(e.Latency))
	case EnvelopeDropped:
		i = putInt(b, i, int64(e.Copy))
		i = putString(b, i, e.Reason.String())
		i = putString(b, i, e.Layer.String())
	}
	if e.Misdeed != NoMisdeed {
		i = putMisdeed(b, i, e)
	}
	return i
}

// EmitHop adds e and the transmission that follows from it. The second record repeats most
// of the first, which must fit.
func (d *Digest) EmitHop(e *Event, t Transmission) {
	d.link(e)
	b, envelope := d.buf, d.n+headLength
	path, end := putEnvelope(b, putHead(b, d.n, e), e)
	i := putRest(b, end, e)

	e.BecomeTransmission(t, e.Seq)
	e.Seq++
	d.link(e)
	i = repeat(b, putHead(b, i, e), envelope, path)
	putLength(b, i-uint16(4*len(e.Path)), len(e.Path)) // counts the new node
	i = repeat(b, putNode(b, i, t.To), path, end)
	i = putInt(b, i, 0) // copy
	i = putInt(b, i, int64(t.Start))
	d.n = putInt(b, i, int64(t.Arrive))
	d.events += 2
	d.flushFull()
}

// repeat writes again what is between two places, in pieces, and returns where it ends.
func repeat(b *recordBuf, i, from, to uint16) uint16 {
	end := i + to - from
	for ; from < to; from += longestField {
		piece := *(*[longestField]byte)(b[from:])
		*(*[longestField]byte)(b[i:]) = piece
		i += longestField
	}
	return end
}

// putMisdeed writes the misdeed, if the kind has that field: all except envelope_sent
// and envelope_transmitted, which have the lowest numbers.
func putMisdeed(b *recordBuf, i uint16, e *Event) uint16 {
	if e.Kind <= EnvelopeTransmitted {
		return i
	}
	b[i] = markOptional
	i = putString(b, i+1, e.Misdeed.String())
	if e.Kind == EnvelopeForwarded && e.Misdeed == Delayed {
		i = putInt(b, i, int64(e.Kept))
	}
	return i
}

func putNode(b *recordBuf, i uint16, id sim.NodeID) uint16 {
	binary.LittleEndian.PutUint32(b[i:], uint32(id))
	return i + 4
}

// putString writes a string. Most are short, and are written by a few, possibly
// overlapping, stores, which is faster than a call to copy.
func putString(b *recordBuf, i uint16, s string) uint16 {
	i = putLength(b, i, len(s))
	end := i + uint16(len(s))
	switch {
	case len(s) >= 4 && len(s) <= 8:
		binary.LittleEndian.PutUint32(b[i:], word(s))
		binary.LittleEndian.PutUint32(b[end-4:], word(s[len(s)-4:]))
	case len(s) > 8: // a call of copy would make every string pay for a stack frame
		binary.LittleEndian.PutUint32(b[end-4:], word(s[len(s)-4:]))
		for ; len(s) > 4; s = s[4:] {
			binary.LittleEndian.PutUint32(b[i:], word(s))
			i += 4
		}
	case len(s) > 0:
		b[i] = s[0]
		b[end-1] = s[len(s)-1]
		if len(s) == 3 {
			b[i+1] = s[1]
		}
	}
	return end
}

// word returns the first four bytes of s.
func word(s string) uint32 {
	return uint32(s[0]) | uint32(s[1])<<8 | uint32(s[2])<<16 | uint32(s[3])<<24
}

func putLength(b *recordBuf, i uint16, n int) uint16 {
	binary.LittleEndian.PutUint32(b[i:], uint32(n))
	return i + 4
}

func putInt(b *recordBuf, i uint16, v int64) uint16 {
	binary.LittleEndian.PutUint64(b[i:], uint64(v))
	return i + 8
}
