//go:build meshsim_host

package sockets_test

import (
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func echoDatagrams() {
	c := must(net.ListenPacket("udp", ":7")).(*net.UDPConn)
	for b := make([]byte, 1<<16); ; {
		n, from, _ := c.ReadFromUDPAddrPort(b)
		must(c.WriteToUDPAddrPort(b[:n], from))
	}
}

func TestDatagrams(t *testing.T) {
	n := newNetwork(t)
	n.start(0, echoDatagrams)
	n.run(1, func() {
		c := must(net.DialUDP("udp", nil, must(net.ResolveUDPAddr("udp", "n0:7"))))
		b := make([]byte, 65508)
		assert.ErrorIs(t, errOf(c.Write(b)), syscall.EMSGSIZE)
		for _, size := range []int{0, 100, 65507} {
			must(c.Write(b[:size]))
			assert.Len(t, n.sent[len(n.sent)-1].data, (size+8)%1480+20) // the last fragment
			assert.Equal(t, size, must(c.Read(b)))
		}

		must(c.Write([]byte("truncated")))
		size, _, flags, from, err := c.ReadMsgUDP(b[:5], nil)
		assert.NoError(t, err)
		assert.Equal(t, []any{"trunc", syscall.MSG_TRUNC, "10.0.0.1:7"}, []any{string(b[:size]), flags, from.String()})

		assert.ErrorIs(t, errOf(net.ListenPacket("udp", c.LocalAddr().String())), syscall.EADDRINUSE)
		assert.NoError(t, c.SetDeadline(time.Now().Add(time.Second)))
		assert.ErrorIs(t, errOf(c.Read(b)), os.ErrDeadlineExceeded)
		assert.NoError(t, c.Close())
		assert.ErrorIs(t, errOf(c.Write(b[:1])), net.ErrClosed)
		assert.NoError(t, errOf(net.ListenPacket("udp", c.LocalAddr().String())))
	})
}

func TestConnectedSocketHearsOnlyItsPeer(t *testing.T) {
	newNetwork(t).run(1, func() {
		c, other, b := must(net.Dial("udp", "n0:9")), must(net.ListenPacket("udp", ":0")), make([]byte, 1)
		must(other.WriteTo(b, c.LocalAddr()))
		must(c.Write(b))
		assert.ErrorIs(t, errOf(c.Read(b)), syscall.ECONNREFUSED)
		assert.NoError(t, c.SetDeadline(time.Now().Add(time.Second)))
		assert.ErrorIs(t, errOf(c.Read(b)), os.ErrDeadlineExceeded)
	})
}

// The numbers were measured on Linux.
func TestDatagramQueueLimits(t *testing.T) {
	for size, kept := range map[int]int{2: 256, 198: 166, 1400: 92, 2000: 48, 8000: 12, 20000: 10} {
		newNetwork(t).run(0, func() {
			c, b := must(net.ListenUDP("udp", nil)), make([]byte, size)
			for i := range kept + 1 {
				b[0] = byte(i)
				must(c.WriteTo(b, c.LocalAddr()))
			}
			time.Sleep(time.Second)
			assert.NoError(t, c.SetDeadline(time.Now().Add(time.Second)))
			count := 0
			for ; errOf(c.Read(b)) == nil; count++ {
				assert.Equal(t, byte(count), b[0])
			}
			assert.Equal(t, kept, count)
		})
	}
}

func TestMalformedPacketsAreDropped(t *testing.T) {
	n := newNetwork(t)
	n.drop = func(packet) bool { return true }
	n.run(1, func() { must(must(net.Dial("udp", "n0:7")).Write(nil)) })
	n.start(0, echoDatagrams)
	n.run(0, func() {
		valid, stack := n.sent[0].data, n.hosts[0].stack
		for size := range len(valid) {
			short := append([]byte(nil), valid...)
			short[3] = byte(size)
			stack.Receive(1, "UDP", short[:size], 0)
			stack.Receive(1, "TCP", short[:size], 0)
		}
		time.Sleep(time.Second)
		assert.Len(t, n.sent, 1)
		stack.Receive(1, "UDP", valid, 0)
		time.Sleep(time.Second)
		assert.Len(t, n.sent, 2)
	})
}
