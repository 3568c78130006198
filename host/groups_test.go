//go:build meshsim_host

package host_test

import (
	"bytes"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
)

func TestGroupsReachDirectNeighbours(t *testing.T) {
	for _, medium := range []string{"", "[radio]\npreset = 'ieee802154'"} {
		for _, c := range []struct {
			to, joined string
			want       []string
		}{
			{"224.0.0.251", "224.0.0.251", []string{"n0 from 10.0.0.1", "n1 from 10.0.0.1"}},
			{"224.0.0.252", "224.0.0.251", nil},
			{"10.255.255.255", "224.0.0.251", []string{"n0 from 10.0.0.1", "n1 from 10.0.0.1"}},
			{"ff02::fb", "ff02::fb", []string{"n0 from fe80::1%eth0", "n1 from fe80::1%eth0"}},
		} {
			var heard []string
			mustRun(t, lineOf(t, "5s", medium, func(h *host.Host) error {
				conn := check(net.ListenMulticastUDP("udp", nil, &net.UDPAddr{IP: net.ParseIP(c.joined), Port: 5353}))
				if h.Name == "n0" {
					time.Sleep(time.Second)
					check(check(net.ListenUDP("udp", nil)).WriteTo([]byte("hello"), &net.UDPAddr{IP: net.ParseIP(c.to), Port: 5353}))
				}
				for {
					_, from, err := conn.ReadFromUDPAddrPort(make([]byte, 10))
					if err != nil {
						return err
					}
					heard = append(heard, h.Name+" from "+from.Addr().String())
				}
			}))
			require.Equal(t, c.want, heard, "to %s, with %q", c.to, medium)
		}
	}
}

func TestPacketsFitTheMTU(t *testing.T) {
	sent := bytes.Repeat([]byte("0123456789"), 1000)
	stream, datagram := []byte(nil), make([]byte, len(sent))
	r := mustRun(t, lineOf(t, "5s", "[link]\nmtu = 1420", func(h *host.Host) error {
		switch h.Name {
		case "n0":
			udp := check(net.ListenUDP("udp", &net.UDPAddr{Port: 7}))
			stream = check(io.ReadAll(check(check(net.Listen("tcp", ":80")).Accept())))
			check(udp.Read(datagram))
		case "n2":
			conn := check(net.Dial("tcp", "n0:80"))
			check(conn.Write(sent))
			check(check(net.Dial("udp", "n0:7")).Write(sent))
			return conn.Close()
		}
		return nil
	}))
	require.Equal(t, sent, stream)
	require.Equal(t, sent, datagram)
	require.Zero(t, r.Metrics.Drops["mtu"])
}
