//go:build meshsim_host

package conformance

import (
	"net"
	"os"
	"runtime"
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/nettest"

	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/scenarios/hosting/wire"
)

// inHost runs f in the host n1. TestConn uses both ends of a connection from one goroutine, so the
// link is a mirror: a packet for n0 returns after 10 ms, as if n0 had sent it.
func inHost(t *testing.T, f func()) {
	type packet struct {
		arrival  time.Duration
		protocol string
		data     []byte
	}
	var now time.Duration
	var flying []packet
	stack := sockets.New(sockets.Config{Self: 1, Names: []string{"n0", "n1"}, Send: func(_ wire.NodeID, protocol string, data []byte, _ wire.Scope) {
		if protocol == "UDP" && data[0]>>4 == 4 { // swap the addresses in the IP header
			data[15], data[19] = data[19], data[15]
		} else if protocol == "UDP" {
			data[23], data[39] = data[39], data[23]
		}
		flying = append(flying, packet{now + 10*time.Millisecond, protocol, data})
	}})
	host := process.New(1, stack, func(v any) { t.Errorf("panic: %v\n%s", v, debug.Stack()) })
	defer host.Kill()

	done := false
	for next := host.Step(0, 0, func() { f(); done = true }); !done; {
		var receive func()
		if now = next; len(flying) > 0 && flying[0].arrival <= next {
			p := flying[0]
			now, flying = p.arrival, flying[1:]
			receive = func() { stack.Receive(0, p.protocol, p.data, 0) }
		}
		require.Less(t, now, time.Hour, "the function did not return")
		next = host.Step(now, now, receive)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestConn(t *testing.T) {
	inHost(t, func() {
		nettest.TestConn(t, func() (c1, c2 net.Conn, stop func(), err error) {
			l := must(net.Listen("tcp", ":80"))
			defer l.Close()
			c1, c2 = must(net.Dial("tcp", "n0:80")), must(l.Accept())
			return c1, c2, func() { c1.Close(); c2.Close() }, nil
		})
	})
}

// These are the calls that quic-go makes.
func TestSyscallConn(t *testing.T) {
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		t.Skip("system calls are not simulated on this platform")
	}
	inHost(t, func() {
		c, size := must(net.ListenUDP("udp", &net.UDPAddr{Port: 7})), 0
		assert.NoError(t, c.SetReadBuffer(7<<20))
		assert.NoError(t, must(c.SyscallConn()).Control(func(fd uintptr) {
			assert.NoError(t, syscall.SetsockoptInt(int(fd), syscall.IPPROTO_IP, syscall.IP_TOS, 1))
			size = must(syscall.GetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF))
			const udpSegment = 103
			_, err := syscall.GetsockoptInt(int(fd), syscall.IPPROTO_UDP, udpSegment)
			assert.Equal(t, syscall.ENOPROTOOPT, err)
		}))
		assert.Equal(t, 14<<20, size, "Linux doubles it")

		_, _, err := c.WriteMsgUDP([]byte("batch"), nil, must(net.ResolveUDPAddr("udp", "n0:7")))
		assert.NoError(t, err)
		head, tail := make([]byte, 2), make([]byte, 9)
		batch := []ipv4.Message{{Buffers: [][]byte{head, tail}, OOB: make([]byte, 64)}}
		p := ipv4.NewPacketConn(c)
		assert.Equal(t, 1, must(p.ReadBatch(batch, 0)))
		m := batch[0]
		assert.Equal(t, []any{"batch", 0, "10.0.0.1:7"}, []any{string(head) + string(tail[:m.N-2]), m.NN, m.Addr.String()})

		assert.NoError(t, c.SetReadDeadline(time.Now().Add(time.Second)))
		_, err = p.ReadBatch(batch, 0)
		assert.ErrorIs(t, err, os.ErrDeadlineExceeded)
	})
}
