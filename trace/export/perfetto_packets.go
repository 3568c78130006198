package export

import (
	"encoding/binary"
	"io"
	"slices"

	"meshsim/clock"
)

// The field numbers of Perfetto's trace.proto that a timeline needs.
const (
	tracePacket = 1

	packetTimestamp  = 8
	packetSequence   = 10
	packetEvent      = 11
	packetDescriptor = 60

	descriptorUUID    = 1
	descriptorName    = 2
	descriptorProcess = 3
	descriptorParent  = 5
	descriptorCounter = 8
	processPID        = 1
	processName       = 6

	eventAnnotation = 4
	eventType       = 9
	eventTrack      = 11
	eventName       = 23
	eventCounter    = 30
	eventFlow       = 47
	annotationName  = 10
	annotationText  = 6

	typeBegin   = 1
	typeEnd     = 2
	typeInstant = 3
	typeCounter = 4
)

// protobuf is a message being written.
type protobuf []byte

func (m *protobuf) number(field int, v uint64) {
	*m = binary.AppendUvarint(binary.AppendUvarint(*m, uint64(field)<<3), v)
}

func (m *protobuf) fixed(field int, v uint64) {
	*m = binary.LittleEndian.AppendUint64(binary.AppendUvarint(*m, uint64(field)<<3|1), v)
}

func (m *protobuf) text(field int, s string) {
	*m = append(binary.AppendUvarint(binary.AppendUvarint(*m, uint64(field)<<3|2), uint64(len(s))), s...)
}

// maxHeld is the number of packets that are held back. Perfetto chains all events that
// share a flow id, so each arrow needs an id of its own at both ends, and a cause can't be
// written until its effects are known. An effect that comes later than this has no arrow.
const maxHeld = 1 << 18

// packets writes the packets of a trace, in order.
type packets struct {
	w                     io.Writer
	held                  []*heldPacket
	bySeq                 map[uint64]*heldPacket // held events that an arrow may start from
	packet, inner, inmost protobuf               // room
	written               int64
}

// heldPacket is a packet with one message, to which fields can still be added.
type heldPacket struct {
	t       clock.Time
	seq     uint64   // its key in bySeq, if any
	aliases []uint64 // its further keys
	field   int
	message protobuf
}

// write queues a packet with the message p.inner.
func (p *packets) write(t clock.Time, field int) {
	p.flush(maxHeld - 1)
	p.held = append(p.held, &heldPacket{t: t, field: field, message: slices.Clone(p.inner)})
}

// flush writes all but the newest keep packets.
func (p *packets) flush(keep int) {
	for ; len(p.held) > keep; p.held = p.held[1:] {
		h := p.held[0]
		p.held[0] = nil
		delete(p.bySeq, h.seq)
		for _, seq := range h.aliases {
			delete(p.bySeq, seq)
		}
		p.packet = p.packet[:0]
		p.packet.number(packetTimestamp, uint64(h.t))
		p.packet.number(packetSequence, 1)
		p.packet.text(h.field, string(h.message))
		var head protobuf
		head = binary.AppendUvarint(append(head, tracePacket<<3|2), uint64(len(p.packet)))
		_, _ = p.w.Write(head) // the writer remembers its error
		_, _ = p.w.Write(p.packet)
		p.written += int64(len(head) + len(p.packet))
	}
}

// link identifies the newest packet as event seq, and draws an arrow to it from its cause.
// Perfetto points every arrow forward in time, so there is none if the cause is shown
// later: a queued copy's loss is recorded before the link begins to send it.
func (p *packets) link(seq, cause uint64) {
	effect := p.held[len(p.held)-1]
	if from := p.bySeq[cause]; from != nil && from.t <= effect.t {
		from.message.fixed(eventFlow, seq)
		effect.message.fixed(eventFlow, seq)
	}
	effect.seq, p.bySeq[seq] = seq, effect
}

// alias makes the arrows of event seq start from the packet of its cause, and reports whether that
// is still held.
func (p *packets) alias(seq, cause uint64) bool {
	h := p.bySeq[cause]
	if h != nil {
		h.aliases, p.bySeq[seq] = append(h.aliases, seq), h
	}
	return h != nil
}

// process describes a process and its track.
func (p *packets) process(track, pid uint64, name string) {
	p.inmost = p.inmost[:0]
	p.inmost.number(processPID, pid)
	p.inmost.text(processName, name)
	p.describe(track, 0, name, descriptorProcess)
}

// track describes a track below another one. Tracks of one name are shown as one.
func (p *packets) track(track, parent uint64, name string) { p.describe(track, parent, name, 0) }

// counter describes the track of a counter.
func (p *packets) counter(track, parent uint64, name string) {
	p.inmost = p.inmost[:0]
	p.describe(track, parent, name, descriptorCounter)
}

func (p *packets) describe(track, parent uint64, name string, kind int) {
	p.inner = p.inner[:0]
	p.inner.number(descriptorUUID, track)
	p.inner.text(descriptorName, name)
	if parent != 0 {
		p.inner.number(descriptorParent, parent)
	}
	if kind != 0 {
		p.inner.text(kind, string(p.inmost))
	}
	p.write(0, packetDescriptor)
}

// event writes the begin or the end of a slice, or an instant.
func (p *packets) event(t clock.Time, kind uint64, track uint64, name string, notes [][2]string) {
	p.inner = p.inner[:0]
	p.inner.number(eventType, kind)
	p.inner.number(eventTrack, track)
	if name != "" {
		p.inner.text(eventName, name)
	}
	for _, note := range notes {
		p.inmost = p.inmost[:0]
		p.inmost.text(annotationName, note[0])
		p.inmost.text(annotationText, note[1])
		p.inner.text(eventAnnotation, string(p.inmost))
	}
	p.write(t, packetEvent)
}

// value writes the value of a counter from a time on.
func (p *packets) value(t clock.Time, track uint64, value int64) {
	p.inner = p.inner[:0]
	p.inner.number(eventType, typeCounter)
	p.inner.number(eventTrack, track)
	p.inner.number(eventCounter, uint64(value))
	p.write(t, packetEvent)
}
