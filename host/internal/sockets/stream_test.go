//go:build meshsim_host

package sockets_test

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func echo(c *net.TCPConn) {
	defer c.Close()
	_, _ = io.Copy(c, c) // must not use splice
}

func TestStreamSurvivesLossAndHalfClose(t *testing.T) {
	n := newNetwork(t)
	random := rand.NewChaCha8([32]byte{})
	n.drop = func(packet) bool { return random.Uint64()%20 == 0 }
	data := make([]byte, 300_000)
	must(random.Read(data))
	n.serve(echo)
	n.run(1, func() {
		c := dial()
		assert.Equal(t, "10.0.0.1:80", c.RemoteAddr().String())
		assert.Equal(t, "10.0.0.2", c.LocalAddr().(*net.TCPAddr).IP.String())
		buffers := net.Buffers{data[:7], data[7:]}
		assert.EqualValues(t, len(data), must(buffers.WriteTo(c)))
		assert.Empty(t, buffers)
		assert.NoError(t, c.CloseWrite())
		assert.ErrorIs(t, errOf(c.Write(data)), syscall.EPIPE)
		assert.True(t, bytes.Equal(data, must(io.ReadAll(c))))
	})
}

func TestConcurrentWritesDoNotInterleave(t *testing.T) {
	const size = 1200_000 // more than the send buffer
	n := newNetwork(t)
	n.serve(func(c *net.TCPConn) {
		var writers sync.WaitGroup
		for b := range byte(3) {
			writers.Go(func() { must(c.Write(bytes.Repeat([]byte{b}, size))) })
		}
		writers.Wait()
		c.Close()
	})
	n.run(1, func() {
		data := must(io.ReadAll(dial()))
		for i := range 3 {
			part := data[i*size:][:size]
			assert.Equal(t, size, bytes.Count(part, part[:1]))
		}
	})
}

func TestLoopbackStaysOffTheLinks(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	n.start(0, func() { must(net.Listen("tcp", "localhost:81")) })
	n.run(0, func() {
		for _, address := range []string{"localhost:80", ":80", "n0:80", "127.0.0.2:80"} {
			c := must(net.Dial("tcp", address)).(*net.TCPConn)
			must(io.WriteString(c, address))
			assert.NoError(t, c.CloseWrite())
			assert.Equal(t, address, string(must(io.ReadAll(c))))
		}
		assert.NoError(t, errOf(net.Dial("tcp", "localhost:81")))
	})
	assert.Empty(t, n.sent)
	n.run(1, func() { assert.ErrorIs(t, errOf(net.Dial("tcp", "n0:81")), syscall.ECONNREFUSED) })
}

func TestDialAndListenErrors(t *testing.T) {
	n := newNetwork(t)
	n.run(1, func() {
		assert.EqualError(t, errOf(net.Dial("tcp", "n0:http")), "dial tcp 10.0.0.1:80: connect: connection refused")
		assert.ErrorIs(t, errOf(net.Dial("tcp", "10.0.0.3:80")), syscall.EHOSTUNREACH)
		assert.ErrorIs(t, errOf(net.Listen("tcp", "n0:80")), syscall.EADDRNOTAVAIL)

		l := must(net.Listen("tcp", "[::]:80")).(*net.TCPListener)
		assert.EqualError(t, errOf(net.Listen("tcp", "n1:80")), "listen tcp 10.0.0.2:80: bind: address already in use")
		assert.NoError(t, l.SetDeadline(time.Now().Add(time.Second)))
		assert.ErrorIs(t, errOf(l.Accept()), os.ErrDeadlineExceeded)
		assert.NoError(t, l.SetDeadline(time.Time{}))
		time.AfterFunc(time.Second, func() { l.Close() })
		assert.ErrorIs(t, errOf(l.Accept()), net.ErrClosed)
		assert.ErrorIs(t, l.Close(), net.ErrClosed)
		assert.NoError(t, errOf(net.Listen("tcp", ":80")))
	})

	n.drop = func(packet) bool { return true }
	n.run(1, func() {
		start := time.Now()
		err := errOf(net.DialTimeout("tcp", "n0:80", 3*time.Second))
		assert.EqualError(t, err, "dial tcp 10.0.0.1:80: i/o timeout")
		assert.True(t, os.IsTimeout(err))
		assert.Equal(t, 3*time.Second, time.Since(start))

		ctx, cancel := context.WithCancel(context.Background())
		time.AfterFunc(time.Second/2, cancel)
		assert.ErrorIs(t, errOf(new(net.Dialer).DialContext(ctx, "tcp", "n0:80")), context.Canceled)
		assert.Equal(t, 3500*time.Millisecond, time.Since(start))
		assert.ErrorIs(t, errOf(net.Dial("tcp", "n0:80")), syscall.ETIMEDOUT)
	})
}

func TestResets(t *testing.T) {
	for name, server := range map[string]func(net.Listener){
		"linger 0": func(l net.Listener) {
			c := must(l.Accept()).(*net.TCPConn)
			assert.NoError(t, c.SetLinger(0))
			c.Close()
		},
		"never accepted": func(l net.Listener) { time.Sleep(time.Second); l.Close() },
	} {
		n := newNetwork(t)
		n.start(0, func() { server(must(net.Listen("tcp", ":80"))) })
		n.run(1, func() { assert.ErrorIs(t, errOf(io.ReadAll(dial())), syscall.ECONNRESET, name) })
	}
}

func TestKeepAliveFindsARestartedPeer(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	var probing, silent *net.TCPConn
	n.run(1, func() {
		probing, silent = dial(), dial()
		time.Sleep(2 * latency) // until the handshakes have ended at n0 too
	})
	n.restart(0)
	n.run(1, func() {
		start := time.Now()
		assert.NoError(t, silent.SetKeepAlive(false))
		assert.ErrorIs(t, errOf(io.ReadAll(probing)), syscall.ECONNRESET)
		assert.InDelta(t, 15, time.Since(start).Seconds(), 0.1, "package net's default")
		assert.NoError(t, silent.SetReadDeadline(time.Now().Add(time.Minute)))
		assert.ErrorIs(t, errOf(io.ReadAll(silent)), os.ErrDeadlineExceeded)
	})
}

func TestCloseReadWakesTheReader(t *testing.T) {
	n := newNetwork(t)
	n.serve(echo)
	n.run(1, func() {
		c := dial()
		time.AfterFunc(time.Second, func() { assert.NoError(t, c.CloseRead()) })
		assert.Equal(t, io.EOF, errOf(c.Read(make([]byte, 1))))
		assert.NoError(t, c.Close())
		assert.ErrorIs(t, c.SetNoDelay(true), net.ErrClosed)
		assert.ErrorIs(t, c.CloseWrite(), net.ErrClosed)
	})
}

func TestBacklog(t *testing.T) {
	n := newNetwork(t)
	var l net.Listener
	n.run(0, func() { l = must(net.Listen("tcp", ":80")) })
	n.run(1, func() {
		d := net.Dialer{KeepAlive: -1, Timeout: time.Second}
		for range 4096 {
			go func() { must(d.Dial("tcp", "n0:80")) }()
		}
		time.Sleep(time.Second)
		assert.True(t, os.IsTimeout(errOf(d.Dial("tcp", "n0:80"))))
	})
	n.run(0, func() { must(l.Accept()) })
	n.run(1, func() { dial() })
}
