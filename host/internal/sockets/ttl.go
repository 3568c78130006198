package sockets

import "net/netip"

// streamTTL holds the TTL options of a TCP connection, which outlives its descriptor.
type streamTTL struct {
	outgoing uint8
	minimum  uint8 // of incoming segments; with 255, only neighbours get through (RFC 5082)
}

// streamTTL returns the options for a connection with peer. As on Linux, an IPv6 socket uses those of IPv4 for an IPv4 peer.
func (d *descriptor) streamTTL(peer netip.AddrPort) streamTTL {
	ipv6 := peer.Addr().Is6()
	return streamTTL{
		outgoing: uint8(d.optionFor(ipv6, ipTTL, ipv6UnicastHops)),
		minimum:  uint8(d.optionFor(ipv6, ipMinTTL, ipv6MinHopCount)),
	}
}
