package tcp

import "fmt"

const (
	// MTU is the size of the largest packet.
	MTU = 1500
	// HeaderSize is the size of the IPv4 and TCP headers without options.
	HeaderSize = 40
	// MSS is the largest amount of data in a segment.
	MSS = MTU - HeaderSize
)

// Flags says what a segment is for.
type Flags uint8

const (
	SYN   Flags = 1 << iota // opens a connection; with RST, refuses one
	ACK                     // DstID, Ack and Echo are valid
	FIN                     // ends the stream, and takes one sequence number
	RST                     // the sender has no such connection
	Probe                   // asks for an acknowledgement
)

// Segment is a packet of a connection.
type Segment struct {
	SrcPort, DstPort uint16
	Flags            Flags
	SrcID, DstID     uint64 // identify the two ends; 48 bits
	Seq              uint64 // offset of Data in the stream; 48 bits
	Ack              uint64 // everything before this offset has arrived; 48 bits
	Window           uint32 // bytes after Ack that the peer may send; 24 bits
	Number           uint32 // counts transmissions of data or FIN, from 1
	Echo             uint32 // Number of the segment that has just arrived, or 0
	Data             []byte
}

// Opens reports whether s is a connection request, which a listener may Accept.
func (s Segment) Opens() bool { return s.Flags == SYN }

// End returns the sequence number that follows s.
func (s Segment) End() uint64 {
	end := s.Seq + uint64(len(s.Data))
	if s.Flags&FIN != 0 {
		end++
	}
	return end
}

// Reset returns the response to a segment that belongs to no connection. It returns false
// if the segment is itself a reset, which gets no response.
func Reset(s Segment) (Segment, bool) {
	reset := Segment{SrcPort: s.DstPort, DstPort: s.SrcPort, SrcID: s.DstID, DstID: s.SrcID, Flags: RST}
	if s.Opens() {
		reset.Flags |= SYN
	}
	return reset, s.Flags&RST == 0
}

// Marshal returns the packet for s in a new slice of HeaderSize + len(s.Data) bytes.
func (s Segment) Marshal() []byte {
	packet := make([]byte, 0, HeaderSize+len(s.Data))
	put := func(size int, v uint64) {
		for i := size - 1; i >= 0; i-- {
			packet = append(packet, byte(v>>(8*i)))
		}
	}
	put(2, uint64(s.SrcPort))
	put(2, uint64(s.DstPort))
	put(1, uint64(s.Flags))
	put(6, s.SrcID)
	put(6, s.DstID)
	put(6, s.Seq)
	put(6, s.Ack)
	put(3, uint64(s.Window))
	put(4, uint64(s.Number))
	put(4, uint64(s.Echo))
	return append(packet, s.Data...)
}

// Parse is the inverse of Marshal. The segment's Data is part of packet.
func Parse(packet []byte) (Segment, error) {
	if len(packet) < HeaderSize || len(packet) > MTU {
		return Segment{}, fmt.Errorf("tcp: packet of %d bytes; must have %d to %d", len(packet), HeaderSize, MTU)
	}
	take := func(size int) (v uint64) {
		for _, b := range packet[:size] {
			v = v<<8 | uint64(b)
		}
		packet = packet[size:]
		return v
	}
	s := Segment{
		SrcPort: uint16(take(2)), DstPort: uint16(take(2)), Flags: Flags(take(1)),
		SrcID: take(6), DstID: take(6), Seq: take(6), Ack: take(6),
		Window: uint32(take(3)), Number: uint32(take(4)), Echo: uint32(take(4)),
	}
	switch s.Flags {
	case ACK, ACK | FIN:
		if len(packet) > 0 {
			s.Data = packet
		}
	case SYN, SYN | ACK, ACK | Probe, RST, RST | SYN:
		if len(packet) > 0 {
			return Segment{}, fmt.Errorf("tcp: a segment with flags %#x cannot carry data", s.Flags)
		}
	default:
		return Segment{}, fmt.Errorf("tcp: invalid flags %#x", s.Flags)
	}
	return s, nil
}
