package sockets

import (
	"encoding/binary"
	"net/netip"
)

const (
	ipHeaderLen = 20

	protocolICMP = 1
	protocolTCP  = 6
	protocolUDP  = 17
)

// ipHeader holds the fields of an IPv4 header that the stack uses.
type ipHeader struct {
	protocol byte
	src, dst netip.Addr
}

// label returns the protocol's name in Config.Send. ICMP only reports errors of UDP, and travels under its name.
func (h ipHeader) label() string {
	if h.protocol == protocolTCP {
		return "TCP"
	}
	return "UDP"
}

func (h ipHeader) reply(protocol byte) ipHeader { return ipHeader{protocol, h.dst, h.src} }

// start returns the encoded header of a packet with n more bytes, and has capacity for them.
func (h ipHeader) start(n int) []byte {
	b := make([]byte, ipHeaderLen, ipHeaderLen+n)
	b[0], b[8], b[9] = 0x45, 64, h.protocol // version and header length, time to live
	binary.BigEndian.PutUint16(b[2:], uint16(ipHeaderLen+n))
	*(*[4]byte)(b[12:]), *(*[4]byte)(b[16:]) = h.src.As4(), h.dst.As4()
	return b
}

func parseIP(packet []byte) (h ipHeader, ok bool) {
	if len(packet) < ipHeaderLen || int(binary.BigEndian.Uint16(packet[2:])) != len(packet) {
		return h, false
	}
	h = ipHeader{packet[9], netip.AddrFrom4([4]byte(packet[12:])), netip.AddrFrom4([4]byte(packet[16:]))}
	return h, true
}

// endpoints adds the ports, with which a UDP header begins, to the addresses.
func (h ipHeader) endpoints(udp []byte) (src, dst netip.AddrPort) {
	return netip.AddrPortFrom(h.src, binary.BigEndian.Uint16(udp)), netip.AddrPortFrom(h.dst, binary.BigEndian.Uint16(udp[2:]))
}
