package export

import (
	"encoding/binary"
	"fmt"
	"io"
	"strings"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

var pcapngFormat = Format{
	Name: "pcapng", Doc: "a capture of every node's packets, with drops as comments", Opens: "Wireshark, tshark", Endings: []string{".pcapng"}, Binary: true,
	HostPackets: true, open: newPcapng,
}

// The numbers of draft-ietf-opsawg-pcapng, and of Wireshark's exported PDUs.
const (
	sectionHeader  = 0x0a0d0d0a
	interfaceBlock = 1
	nameResolution = 4
	enhancedPacket = 6

	optionComment  = 1
	optionAppl     = 4 // of a section: who wrote it
	optionName     = 2 // of an interface
	optionTimeUnit = 9 // of an interface: 9 is ns
	optionFlags    = 2 // of a packet
	recordIPv4     = 1 // of a name resolution

	linkRawIP    = 101
	linkUpperPDU = 252
	tagDissector = 12
	tagSource    = 20
	tagTarget    = 21
	tagProtocol  = 33 // text of Wireshark's column "Protocol"

	inbound  = 1
	outbound = 2
)

// pcapng writes what the links of each node carried: a packet for every copy that a link
// took, at its sender, and for every copy that came, at its receiver; and one with a
// comment for every copy that was dropped, where it was. The packet is the event's line in
// a trace, which Wireshark takes apart as JSON, after a MIME header. Nodes are interfaces, and have an address
// each, as Wireshark knows no other names.
type pcapng struct {
	w     io.Writer
	names []string
	lines *trace.Lines
	epoch int64 // ns since 1970
	cut   *chosen
	block []byte
	data  []byte

	hostPacket func() []byte // nil without hosts

	// onLinks has the unicast packets that a store may receive, by their envelope_transmitted.
	// It is nil until a node stores a message.
	onLinks map[uint64]sentPacket
}

type sentPacket struct {
	from        sim.NodeID
	messageType string
}

func newPcapng(w io.Writer, r *Run) (encoder, error) {
	h := &r.Header
	p := &pcapng{w: w, names: h.Names, lines: trace.NewLines(h.Names, h.Epoch), cut: r.chosen, hostPacket: r.HostPacket}
	if h.Epoch.Year() >= 1970 && h.Epoch.Year() < 2200 {
		p.epoch = h.Epoch.UnixNano()
	}
	p.begin(sectionHeader)
	p.add(0x1a2b3c4d)                                            // byte order
	p.add(1)                                                     // version 1.0
	p.block = binary.LittleEndian.AppendUint64(p.block, 1<<64-1) // length not known
	p.option(optionAppl, fmt.Sprintf("meshsim %s (scenario %s, seed %d)", h.Meshsim, h.Scenario, h.Seed))
	p.end()
	p.interfaces(linkUpperPDU, "")
	if p.hostPacket != nil {
		p.interfaces(linkRawIP, " eth0")
	}
	p.begin(nameResolution)
	for i, name := range h.Names {
		p.option(recordIPv4, string(address(sim.NodeID(i)))+name+"\x00")
	}
	p.end()
	return p, nil
}

// interfaces declares an interface for each node.
func (p *pcapng) interfaces(linkType uint32, suffix string) {
	for _, name := range p.names {
		p.begin(interfaceBlock)
		p.add(linkType)
		p.add(0) // packets are whole
		p.option(optionName, name+suffix)
		p.option(optionTimeUnit, "\x09")
		p.end()
	}
}

// address is the address that stands for a node: 10.0.0.1 is the first one's.
func address(id sim.NodeID) []byte {
	if id == sim.Everyone {
		return []byte{255, 255, 255, 255}
	}
	return binary.BigEndian.AppendUint32(nil, 10<<24+uint32(id)+1)
}

// Emit writes an event if it is of a copy that a link carried, or that was dropped.
func (p *pcapng) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent && p.hostPacket != nil {
		// It appears only at its sender, because Wireshark would take each further hop for a retransmission.
		if packet := p.hostPacket(); packet != nil && p.cut.has(e) {
			p.write(uint32(len(p.names))+uint32(e.Node), e.T, packet, outbound, "")
		}
	}
	sent, stored := p.followStores(e)
	if !p.cut.has(e) {
		return
	}
	direction, comment := uint32(inbound), ""
	switch {
	case e.Kind == trace.EnvelopeTransmitted:
		direction = outbound
		if e.Copy != 0 {
			comment = "DUPLICATE made by the link"
		}
	case e.Kind == trace.RadioFrame && e.Ack, e.Kind == trace.RadioMissed: // other frames appear as their packets
		frame := *e
		if direction, frame.Type = outbound, "RADIO"; e.Kind == trace.RadioMissed {
			comment = "MISSED " + e.Reason.String()
		}
		e = &frame
	case stored:
		arrival := *e
		arrival.Peer, arrival.Type = sent.from, sent.messageType
		e = &arrival
	case e.Kind == trace.EnvelopeForwarded && p.onLinks != nil && e.Copies > 0: // from the store
		return
	case e.Kind == trace.EnvelopeDelivered && len(e.Path) > 1:
	case e.Kind == trace.EnvelopeForwarded && len(e.Path) > 1 && e.Destination != sim.Everyone: // a broadcast was delivered here before
	case e.Kind == trace.EnvelopeDropped:
		if len(e.Path) < 2 || e.Layer == trace.Wire && !e.ByReceiver() {
			direction = outbound
		}
		comment = fmt.Sprintf("DROPPED %s (%s)", e.Reason, e.Layer)
	default:
		return
	}
	if e.Misdeed != trace.NoMisdeed {
		comment += " ADVERSARY " + e.Misdeed.String()
	}
	p.packet(e, direction, comment)
}

// followStores returns the packet that an event puts into a store, if any.
func (p *pcapng) followStores(e *trace.Event) (sent sentPacket, stored bool) {
	switch {
	case p.onLinks == nil && e.Kind == trace.StorePut:
		p.onLinks = map[uint64]sentPacket{}
	case p.onLinks == nil || e.OfStoreProtocol():
	case e.Kind == trace.EnvelopeTransmitted && e.Destination != sim.Everyone:
		p.onLinks[e.Seq] = sentPacket{e.Node, e.Type}
	case e.Kind == trace.StorePut || e.Kind.OfEnvelope() && e.Kind != trace.EnvelopeSent && e.Kind != trace.EnvelopeTransmitted:
		sent, stored = p.onLinks[e.Cause]
		delete(p.onLinks, e.Cause)
	}
	return sent, stored && e.Kind == trace.StorePut
}

func (p *pcapng) packet(e *trace.Event, direction uint32, comment string) {
	from, to := e.Node, e.Peer
	if direction == inbound {
		from, to = to, from
	}
	p.data = appendTag(p.data[:0], tagDissector, "imf")
	p.data = appendTag(p.data, tagProtocol, e.Type)
	if from != sim.NoNode {
		p.data = appendTag(p.data, tagSource, string(address(from)))
	}
	if to != sim.NoNode {
		p.data = appendTag(p.data, tagTarget, string(address(to)))
	}
	p.data = append(p.data, 0, 0, 0, 0) // end of the tags
	p.data = appendMIMEHeader(p.data, trace.Words(p.names, e))
	p.data = p.lines.Append(p.data, e)
	p.write(uint32(e.Node), e.T, p.data, direction, comment)
}

func (p *pcapng) write(onInterface uint32, t clock.Time, data []byte, direction uint32, comment string) {
	p.begin(enhancedPacket)
	at := uint64(p.epoch) + uint64(t)
	p.add(onInterface, uint32(at>>32), uint32(at), uint32(len(data)), uint32(len(data)))
	p.block = padded(append(p.block, data...))
	if comment != "" {
		p.option(optionComment, comment)
	}
	p.option(optionFlags, string(binary.LittleEndian.AppendUint32(nil, direction)))
	p.end()
}

// appendMIMEHeader appends a header whose subject Wireshark shows in the Info column. The
// exported PDU's own tag for that column is unknown to Wireshark 4.0. That version also
// dissects the body only if the content type has a parameter.
func appendMIMEHeader(b []byte, subject string) []byte {
	b = append(b, "Subject: "...)
	b = append(b, oneLine.Replace(subject)...)
	return append(b, "\r\nContent-Type: application/json; charset=utf-8\r\n\r\n"...)
}

var oneLine = strings.NewReplacer("\r", " ", "\n", " ")

// appendTag appends a tag of an exported PDU. Its length counts the padding.
func appendTag(b []byte, tag uint16, value string) []byte {
	value = value[:min(len(value), 1<<15)]
	b = binary.BigEndian.AppendUint16(b, tag)
	b = binary.BigEndian.AppendUint16(b, uint16(len(value)+3)&^3)
	return padded(append(b, value...))
}

// padded fills b up to a multiple of four bytes. All that comes before is one.
func padded(b []byte) []byte { return append(b, "\x00\x00\x00"[:-len(b)&3]...) }

func (p *pcapng) begin(kind uint32) {
	p.block = p.block[:0]
	p.add(kind)
	p.add(0) // its length, when it is known
}

// add appends fields of 32 bits to the block.
func (p *pcapng) add(fields ...uint32) {
	for _, v := range fields {
		p.block = binary.LittleEndian.AppendUint32(p.block, v)
	}
}

// option appends an option of a block, or a record of a name resolution.
func (p *pcapng) option(code uint16, value string) {
	value = value[:min(len(value), 1<<15)]
	p.block = binary.LittleEndian.AppendUint16(p.block, code)
	p.block = binary.LittleEndian.AppendUint16(p.block, uint16(len(value)))
	p.block = padded(append(p.block, value...))
}

// end ends the options, or records, and writes the block with its length at both ends.
func (p *pcapng) end() {
	p.add(0)
	length := uint32(len(p.block) + 4)
	binary.LittleEndian.PutUint32(p.block[4:], length)
	p.add(length)
	_, _ = p.w.Write(p.block) // the writer remembers its error
}

func (p *pcapng) close() error { return nil }

func (p *pcapng) notes() []string { return nil }
