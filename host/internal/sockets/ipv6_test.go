//go:build meshsim_host

package sockets_test

import (
	"io"
	"net"
	"net/netip"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestStreamsOverIPv6(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	for address, local := range map[string]string{"n0:80": "fd00::2", "[fe80::1%eth0]:80": "fe80::2%eth0"} {
		n.run(1, func() {
			c := must(net.Dial("tcp6", address)).(*net.TCPConn)
			assert.Equal(t, local, c.LocalAddr().(*net.TCPAddr).AddrPort().Addr().String())
			must(c.Write(make([]byte, 5000)))
			c.CloseWrite()
			assert.Len(t, must(io.ReadAll(c)), 5000)
		})
	}
	largest := 0
	for _, p := range n.sent {
		largest = max(largest, len(p.data))
	}
	assert.Equal(t, 1500, largest)
}

func TestWildcardsOfTheTwoVersions(t *testing.T) {
	newNetwork(t).run(1, func() {
		must(net.Listen("tcp4", ":80"))
		assert.ErrorIs(t, errOf(net.Dial("tcp", "[::1]:80")), syscall.ECONNREFUSED)
		assert.Equal(t, "[::]:80", must(net.Listen("tcp6", ":80")).Addr().String())
		assert.NoError(t, errOf(net.Dial("tcp", "[::1]:80")))

		must(net.Listen("tcp6", ":81"))
		assert.ErrorIs(t, errOf(net.Dial("tcp", "localhost:81")), syscall.ECONNREFUSED)
		assert.ErrorIs(t, errOf(net.Listen("tcp", ":81")), syscall.EADDRINUSE)

		assert.ErrorIs(t, errOf(net.Listen("tcp", "[fd00::1]:82")), syscall.EADDRNOTAVAIL)
		assert.ErrorIs(t, errOf(net.Dial("tcp", "[fd00::1:0:1]:80")), syscall.EHOSTUNREACH)
		assert.ErrorIs(t, errOf(net.Dial("tcp", "[2001:db8::1]:80")), syscall.ENETUNREACH)
		assert.Error(t, errOf(must(net.ListenUDP("udp4", nil)).WriteToUDPAddrPort(nil, netip.MustParseAddrPort("[fd00::1]:7"))))
	})
}

func TestDatagramsOverIPv6(t *testing.T) {
	n := newNetwork(t)
	n.start(0, echoDatagrams)
	n.run(1, func() {
		c, b := must(net.Dial("udp6", "n0:7")), make([]byte, 65528)
		assert.ErrorIs(t, errOf(c.Write(b)), syscall.EMSGSIZE)
		for _, size := range []int{0, 1452, 1453, 65527} {
			must(c.Write(b[:size]))
			assert.Equal(t, size, must(c.Read(b)))
		}
		closed := must(net.Dial("udp6", "n0:9"))
		must(closed.Write(nil))
		assert.ErrorIs(t, errOf(closed.Read(b)), syscall.ECONNREFUSED)
	})
}

func TestLostFragmentLosesItsDatagram(t *testing.T) {
	for _, network := range []string{"udp4", "udp6"} {
		n := newNetwork(t)
		n.start(0, echoDatagrams)
		n.drop = func(packet) bool { return len(n.sent) == 2 }
		n.run(1, func() {
			c, b := must(net.Dial(network, "n0:7")), make([]byte, 4000)
			for i := range b {
				b[i] = byte(i % 251)
			}
			must(c.Write(b))
			assert.Len(t, n.sent, 3)
			must(c.Write(b[1:]))
			c.SetDeadline(time.Now().Add(time.Second))
			got := make([]byte, 5000)
			assert.Equal(t, b[1:], got[:must(c.Read(got))])
			assert.Error(t, errOf(c.Read(got)))
		})
	}
}

func TestReceiveBufferOfAStream(t *testing.T) {
	n := newNetwork(t)
	var server *net.TCPConn
	n.serve(func(c *net.TCPConn) { server = c; c.SetReadBuffer(10_000) })
	n.run(1, func() {
		c := dial()
		time.Sleep(time.Second)
		c.SetWriteDeadline(time.Now().Add(time.Minute))
		written, _ := c.Write(make([]byte, 3<<20))
		assert.Less(t, written, 1<<20+30_000, "the sender's buffer, and little more")
		c.SetWriteDeadline(time.Time{})
		go func() {
			must(c.Write(make([]byte, 3<<20-written)))
			c.Close()
		}()
	})
	n.run(0, func() { assert.Len(t, must(io.ReadAll(server)), 3<<20) })
}
