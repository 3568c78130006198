//go:build meshsim_host && linux

package sockets_test

import (
	"context"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"golang.org/x/sys/unix"
)

func TestRawReadsAndWritesOfAStream(t *testing.T) {
	const size = 3 << 20 // more than the buffers hold
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		c := dial()
		raw := must(c.SyscallConn())
		go func() {
			left := make([]byte, size)
			assert.NoError(t, raw.Write(func(fd uintptr) bool {
				for len(left) > 0 {
					n, err := unix.Write(int(fd), left)
					if err == syscall.EAGAIN {
						return false
					}
					left = left[n:]
				}
				return true
			}))
			c.CloseWrite()
		}()
		total, waits := 0, 0
		assert.NoError(t, raw.Read(func(fd uintptr) bool {
			for buf := make([]byte, 4096); ; {
				n, err := syscall.Read(int(fd), buf)
				if err == syscall.EAGAIN {
					waits++
					return false
				}
				if total += n; n == 0 {
					return true
				}
			}
		}))
		assert.Equal(t, size, total)
		assert.Positive(t, waits)
	})
}

func withOption(level, name, value int) func(string, string, syscall.RawConn) error {
	return func(_, _ string, raw syscall.RawConn) error {
		return raw.Control(func(fd uintptr) { must(0, unix.SetsockoptInt(int(fd), level, name, value)) })
	}
}

func TestReusePort(t *testing.T) {
	reuse := withOption(unix.SOL_SOCKET, unix.SO_REUSEPORT, 1)
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		config, ctx := net.ListenConfig{Control: reuse}, context.Background()
		for range 2 {
			assert.NoError(t, errOf(config.Listen(ctx, "tcp", ":7")))
			assert.NoError(t, errOf(config.ListenPacket(ctx, "udp", ":7")))
		}
		assert.ErrorIs(t, errOf(net.Listen("tcp", ":7")), syscall.EADDRINUSE)
		assert.ErrorIs(t, errOf(net.ListenPacket("udp", ":7")), syscall.EADDRINUSE)

		dialer, server := net.Dialer{LocalAddr: &net.TCPAddr{Port: 7}}, dial().RemoteAddr().String()
		assert.ErrorIs(t, errOf(dialer.Dial("tcp", server)), syscall.EADDRINUSE)
		dialer.Control = reuse
		assert.NoError(t, errOf(dialer.Dial("tcp", server)))
	})
}

func TestCrossingDialsConnect(t *testing.T) {
	n := newNetwork(t)
	dial := func(peer string) net.Conn {
		return must((&net.Dialer{LocalAddr: &net.TCPAddr{Port: 80}}).Dial("tcp", peer+":80"))
	}
	n.start(0, func() { echo(dial("n1").(*net.TCPConn)) })
	n.run(1, func() {
		c := dial("n0")
		must(c.Write([]byte("x")))
		assert.Equal(t, 1, must(c.Read(make([]byte, 2))))
	})
}

func TestUserTimeout(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		dialer := net.Dialer{Control: withOption(unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 5000)}
		c := must(dialer.Dial("tcp", dial().RemoteAddr().String()))
		n.drop = func(packet) bool { return true }
		start := time.Now()
		must(c.Write([]byte("x")))
		assert.ErrorIs(t, errOf(c.Read(make([]byte, 1))), syscall.ETIMEDOUT)
		assert.Equal(t, 5*time.Second, time.Since(start))
		assert.ErrorIs(t, errOf(c.Read(make([]byte, 1))), io.EOF, "an error is reported once")
		assert.ErrorIs(t, errOf(c.Write([]byte("x"))), syscall.EPIPE)
	})
}

func TestReceiveBufferOfDatagrams(t *testing.T) {
	for _, c := range []struct{ size, buffer, want int }{{10, 0, 256}, {1400, 0, 92}, {10, 8320, 20}} {
		newNetwork(t).run(0, func() {
			conn := must(net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)}))
			if c.buffer != 0 {
				conn.SetReadBuffer(c.buffer)
			}
			for range 300 {
				must(conn.WriteTo(make([]byte, c.size), conn.LocalAddr()))
			}
			time.Sleep(time.Second)
			conn.SetReadDeadline(time.Now().Add(time.Second))
			received := 0
			for errOf(conn.Read(make([]byte, 1))) == nil {
				received++
			}
			assert.Equal(t, c.want, received, "%+v", c)
		})
	}
}

func TestSmallWriteBufferBlocks(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		c := dial()
		assert.NoError(t, c.SetWriteBuffer(4096))
		c.SetWriteDeadline(time.Now().Add(latency))
		written, err := c.Write(make([]byte, 512<<10))
		assert.ErrorIs(t, err, os.ErrDeadlineExceeded)
		assert.Equal(t, 8192, written)
	})
}

func TestDialledConnectionHoldsItsPort(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		assert.ErrorIs(t, errOf(net.Listen("tcp", dial().LocalAddr().String())), syscall.EADDRINUSE)
		dialer := net.Dialer{Control: withOption(unix.SOL_SOCKET, unix.SO_REUSEADDR, 1)}
		assert.NoError(t, errOf(net.Listen("tcp", must(dialer.Dial("tcp", "n0:80")).LocalAddr().String())))
	})
}
