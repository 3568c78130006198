package sockets

import (
	"encoding/binary"
	"slices"

	"meshsim/host/internal/tcp"
	"meshsim/scenarios/hosting/wire"
)

// windowScale lets a 16-bit window describe the buffers of package tcp.
const windowScale = 8

// Capture turns the packets of hosts into real IP packets, for tools such as Wireshark. The zero value
// is ready for use.
type Capture struct {
	next map[connectionEnd]uint64 // next sequence numbers, which segments without data don't carry
}

type connectionEnd struct {
	node wire.NodeID
	id   uint64
}

// IP converts a packet that a stack has sent to an IP packet, or to nil if it is malformed. It must get the
// packets in the order in which they were sent. ttl is that of the packet's wire.Scope, or 0.
func (c *Capture) IP(from, to wire.NodeID, protocol string, packet []byte, ttl uint8) []byte {
	if protocol == "TCP" {
		h, inner, ok := unwrapTCP(from, to, packet, ttl)
		segment, err := tcp.Parse(inner)
		if !ok || err != nil {
			return nil
		}
		packet = c.realTCP(h, connectionEnd{from, segment.SrcID}, segment)
	} else if _, ok := parseIP(packet); ok {
		packet = slices.Clone(packet)
	} else {
		return nil
	}
	if packet[0]>>4 == 4 { // a stack leaves out the checksums of IPv4
		if packet[9] == protocolICMP && len(packet) >= ipv4HeaderLen+icmpHeaderLen {
			binary.BigEndian.PutUint16(packet[ipv4HeaderLen+2:], checksum(packet[ipv4HeaderLen:]))
		}
		binary.BigEndian.PutUint16(packet[10:], checksum(packet[:ipv4HeaderLen]))
	}
	return packet
}

// realFlags are the bits of a TCP header for the flags of package tcp.
var realFlags = map[tcp.Flags]byte{tcp.FIN: 0x01, tcp.SYN: 0x02, tcp.RST: 0x04, tcp.ACK: 0x10}

func (c *Capture) realTCP(h ipHeader, end connectionEnd, s tcp.Segment) []byte {
	if c.next == nil {
		c.next = map[connectionEnd]uint64{}
	}
	switch {
	case len(s.Data) > 0 || s.Flags&tcp.FIN != 0:
		c.next[end] = max(c.next[end], s.End())
	case s.Flags&tcp.Probe != 0: // a keep-alive repeats the last sequence number
		s.Seq = c.next[end] - 1
	default:
		s.Seq = c.next[end]
	}
	seq, ack, window := firstSeq(s.SrcID)+1+uint32(s.Seq), firstSeq(s.DstID)+1+uint32(s.Ack), s.Window>>windowScale
	var options []byte
	if s.Flags == tcp.RST|tcp.SYN { // a refusal
		s.Flags = tcp.RST | tcp.ACK
	} else if s.Flags&tcp.SYN != 0 {
		seq, window, options = firstSeq(s.SrcID), 0xffff, []byte{1, 3, 3, windowScale}
	}
	var flags byte
	for flag, bit := range realFlags {
		if s.Flags&flag != 0 {
			flags |= bit
		}
	}
	if s.Flags&tcp.ACK == 0 {
		ack = 0
	}
	header := make([]byte, 20)
	binary.BigEndian.PutUint16(header, s.SrcPort)
	binary.BigEndian.PutUint16(header[2:], s.DstPort)
	binary.BigEndian.PutUint32(header[4:], seq)
	binary.BigEndian.PutUint32(header[8:], ack)
	header[12], header[13] = byte(len(header)+len(options))/4<<4, flags
	binary.BigEndian.PutUint16(header[14:], uint16(window))
	segment := slices.Concat(header, options, s.Data)
	binary.BigEndian.PutUint16(segment[16:], h.checksum(segment))
	return ipPacket{ipHeader: h, payload: segment}.marshal()
}

// firstSeq returns an initial sequence number. It tells apart successive connections between the same ports.
func firstSeq(id uint64) uint32 { return uint32(id * 0x9e3779b97f4a7c15 >> 32) }
