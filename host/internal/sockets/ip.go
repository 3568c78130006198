package sockets

import (
	"cmp"
	"encoding/binary"
	"net/netip"
	"slices"

	"meshsim/scenarios/hosting/wire"
)

const (
	ipv4HeaderLen     = 20
	ipv6HeaderLen     = 40
	fragmentHeaderLen = 8 // of IPv6

	protocolICMP     = 1
	protocolTCP      = 6
	protocolUDP      = 17
	protocolFragment = 44
	protocolICMP6    = 58

	timeToLive    = 64
	moreFragments = 0x2000 // a flag of IPv4, beside the offset in units of 8 bytes
)

// ipHeader holds the fields of an IPv4 or IPv6 header that the stack uses.
type ipHeader struct {
	protocol byte
	src, dst netip.Addr
	ttl      byte // the hop limit of IPv6
	class    byte // the type of service of IPv4
}

func newHeader(protocol byte, src, dst netip.Addr) ipHeader {
	return ipHeader{protocol: protocol, src: src, dst: dst, ttl: timeToLive}
}

// arrivesOn returns the index of the interface that receives the packet.
func (h ipHeader) arrivesOn() int {
	if h.dst.IsLoopback() || h.src.IsLoopback() && isGroup(h.dst) {
		return loopbackIndex
	}
	return ethernetIndex
}

// scope treats IPv6's hop limit 0 as 1, since only relays check it.
func (h ipHeader) scope() wire.Scope {
	return wire.Scope{TTL: max(h.ttl, 1), LinkLocal: h.src.IsLinkLocalUnicast() || h.dst.IsLinkLocalUnicast()}
}

func (h ipHeader) len() int {
	if h.dst.Is6() {
		return ipv6HeaderLen
	}
	return ipv4HeaderLen
}

func (h ipHeader) lenInFragment() int {
	if h.dst.Is6() {
		return ipv6HeaderLen + fragmentHeaderLen
	}
	return ipv4HeaderLen
}

// maxPayload follows from the 16-bit length, which includes the header only in IPv4.
func (h ipHeader) maxPayload() int {
	if h.dst.Is6() {
		return 0xffff
	}
	return 0xffff - ipv4HeaderLen
}

func (h ipHeader) reply(protocol byte) ipHeader { return newHeader(protocol, h.dst, h.src) }

// endpoints adds the ports, with which a UDP header begins, to the addresses.
func (h ipHeader) endpoints(udp []byte) (src, dst netip.AddrPort) {
	return netip.AddrPortFrom(h.src, binary.BigEndian.Uint16(udp)), netip.AddrPortFrom(h.dst, binary.BigEndian.Uint16(udp[2:]))
}

// checksum returns the checksum of a payload and its pseudo-header.
func (h ipHeader) checksum(payload []byte) uint16 {
	rest := []byte{0, h.protocol, byte(len(payload) >> 8), byte(len(payload))}
	return checksum(slices.Concat(h.src.AsSlice(), h.dst.AsSlice(), rest, payload))
}

// checksum is the Internet checksum of RFC 1071.
func checksum(data []byte) uint16 {
	var sum uint32
	for i, b := range data {
		sum += uint32(b) << (8 * (1 - i%2))
	}
	for sum > 0xffff {
		sum = sum>>16 + sum&0xffff
	}
	return ^uint16(sum)
}

// fragment says which part of a datagram a packet has. It is zero for a whole one.
type fragment struct {
	id     uint16
	offset int
	more   bool
}

func (f fragment) isFragment() bool { return f.more || f.offset > 0 }

type ipPacket struct {
	ipHeader
	fragment
	payload []byte
}

func (p ipPacket) marshal() []byte {
	b := make([]byte, p.len(), p.lenInFragment()+len(p.payload))
	more := uint16(0)
	if p.more {
		more = 1
	}
	if p.dst.Is4() {
		b[0], b[1], b[8], b[9] = 0x45, p.class, p.ttl, p.protocol // the first byte has the version and the header's length
		binary.BigEndian.PutUint16(b[2:], uint16(len(b)+len(p.payload)))
		binary.BigEndian.PutUint16(b[4:], p.id)
		binary.BigEndian.PutUint16(b[6:], uint16(p.offset/8)|more*moreFragments)
		*(*[4]byte)(b[12:]), *(*[4]byte)(b[16:]) = p.src.As4(), p.dst.As4()
		return append(b, p.payload...)
	}
	b[0], b[1], b[6], b[7] = 0x60|p.class>>4, p.class<<4, p.protocol, p.ttl
	*(*[16]byte)(b[8:]), *(*[16]byte)(b[24:]) = p.src.As16(), p.dst.As16()
	if p.isFragment() {
		b[6] = protocolFragment
		b = binary.BigEndian.AppendUint16(append(b, p.protocol, 0), uint16(p.offset)|more)
		b = binary.BigEndian.AppendUint32(b, uint32(p.id))
	}
	binary.BigEndian.PutUint16(b[4:], uint16(len(b)-ipv6HeaderLen+len(p.payload)))
	return append(b, p.payload...)
}

// parseIP is the inverse of marshal, for the protocols other than TCP. The payload is part of b.
func parseIP(b []byte) (p ipPacket, ok bool) {
	field := func(at int) int { return int(binary.BigEndian.Uint16(b[at:])) }
	switch {
	case len(b) >= ipv4HeaderLen && b[0] == 0x45 && field(2) == len(b):
		p.ipHeader = newHeader(b[9], netip.AddrFrom4([4]byte(b[12:])), netip.AddrFrom4([4]byte(b[16:])))
		p.class, p.ttl = b[1], b[8]
		p.fragment = fragment{uint16(field(4)), field(6) % moreFragments * 8, field(6)&moreFragments != 0}
		p.payload = b[ipv4HeaderLen:]
	case len(b) >= ipv6HeaderLen+fragmentHeaderLen && b[0]>>4 == 6 && field(4) == len(b)-ipv6HeaderLen:
		p.ipHeader = newHeader(b[6], netip.AddrFrom16([16]byte(b[8:])), netip.AddrFrom16([16]byte(b[24:])))
		p.class, p.ttl = b[0]<<4|b[1]>>4, b[7]
		if p.payload = b[ipv6HeaderLen:]; p.protocol == protocolFragment {
			p.fragment = fragment{uint16(field(ipv6HeaderLen + 6)), field(ipv6HeaderLen+2) &^ 7, field(ipv6HeaderLen+2)&1 != 0}
			p.protocol, p.payload = b[ipv6HeaderLen], p.payload[fragmentHeaderLen:]
		}
	default:
		return p, false
	}
	return p, p.protocol != protocolTCP
}

// A segment of package tcp uses the space of the IPv4 header for its own fields, and its addresses follow from
// the nodes. Over IPv6, a prefix makes up for the larger header and names the two subnets. It has a zero where
// a segment has its flags, which are never zero.
const (
	tcpPrefixLen = ipv6HeaderLen - ipv4HeaderLen
	tcpFlagsAt   = 4
)

func wrapTCP(h ipHeader, segment []byte) []byte {
	if h.dst.Is4() {
		return segment
	}
	prefix := [tcpPrefixLen]byte{byte(subnetOf(h.src)), byte(subnetOf(h.dst))}
	return append(prefix[:], segment...)
}

// unwrapTCP is the inverse of wrapTCP. A ttl of 0 means the default.
func unwrapTCP(from, to wire.NodeID, packet []byte, ttl uint8) (h ipHeader, segment []byte, ok bool) {
	src, dst := subnet4, subnet4
	if len(packet) >= tcpPrefixLen && packet[tcpFlagsAt] == 0 {
		src, dst, packet = int(packet[0]), int(packet[1]), packet[tcpPrefixLen:]
	}
	if max(src, dst) >= len(subnets) || (src == subnet4) != (dst == subnet4) {
		return h, nil, false
	}
	return ipHeader{protocol: protocolTCP, src: addrIn(src, from), dst: addrIn(dst, to), ttl: cmp.Or(ttl, timeToLive)}, packet, true
}
