package sockets

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/host/internal/tcp"
)

func FuzzPackets(f *testing.F) {
	for subnet := range subnets {
		h := newHeader(protocolUDP, addrIn(subnet, 0), addrIn(subnet, 1))
		f.Add(ipPacket{h, fragment{}, []byte("datagram")}.marshal())
		f.Add(ipPacket{h, fragment{7, 16, true}, []byte("fragment")}.marshal())
		f.Add(wrapTCP(h, tcp.Segment{Flags: tcp.SYN}.Marshal()))
	}
	f.Add(ipPacket{ipHeader: newHeader(protocolICMP, Addr(0), Addr(1))}.marshal()) // too short for a checksum
	f.Fuzz(func(t *testing.T, packet []byte) {
		if p, ok := parseIP(packet); ok && p.isFragment() {
			again, _ := parseIP(p.marshal())
			require.Equal(t, p, again)
		}
		for _, protocol := range []string{"UDP", "TCP"} {
			if ip := new(Capture).IP(0, 1, protocol, packet, 0); ip != nil && ip[0] == 0x45 && protocol == "TCP" {
				require.Zero(t, checksum(ip[:ipv4HeaderLen]))
			}
		}
	})
}

// The example of RFC 1071, section 3, has the sum ddf2.
func TestChecksum(t *testing.T) {
	require.Equal(t, ^uint16(0xddf2), checksum([]byte{0x00, 0x01, 0xf2, 0x03, 0xf4, 0xf5, 0xf6, 0xf7}))
}
