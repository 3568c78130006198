package sockets

import (
	"io"
	"net/netip"
	"os"
	"slices"

	"meshsim/host/internal/tcp"
)

// backlog limits a listener's connections that were not accepted yet. It is Linux's default.
const backlog = 4096

type listener struct {
	socket
	descriptor *descriptor
	handshakes []*stream
	ready      []*stream // established, in the order in which Accept returns them
}

// listenTCP returns a listening socket. As with SO_REUSEADDR, accepted connections do not occupy the port.
func (s *Stack) listenTCP(d *descriptor, local netip.AddrPort) (boundSocket, error) {
	reusePort := d.enabled(soReusePort)
	shares := reusePort && local.Port() != 0
	local, err := s.bind(local, func(a netip.AddrPort) bool {
		for _, c := range s.streams {
			if c.holdsPort && c.local.Port() == a.Port() && c.overlaps(a) && !(shares && c.reusePort) {
				return true
			}
		}
		return s.listeners.inUse(shares)(a)
	})
	if err != nil {
		return nil, os.NewSyscallError("bind", err)
	}
	l := &listener{descriptor: d}
	l.init(s, local, netip.AddrPort{})
	l.reusePort = reusePort
	s.listeners.add(l)
	return l, nil
}

// Accept blocks until a connection is established.
func (l *listener) Accept() (io.Closer, error) {
	l.stack.mu.Lock()
	defer l.stack.mu.Unlock()
	if err := l.wait(&l.read, func() bool { return len(l.ready) > 0 }); err != nil {
		return nil, err
	}
	return pop(&l.ready), nil
}

// Close resets the connections that were not accepted, and frees the port.
func (l *listener) Close() error {
	return l.close(func() {
		l.stack.listeners.remove(l)
		for _, c := range slices.Concat(l.ready, l.handshakes) {
			c.abort()
		}
		l.ready = nil
	})
}

func (l *listener) answer(local, remote netip.AddrPort, syn tcp.Segment, synTTL uint8) {
	ttl := l.descriptor.streamTTL(remote)
	if len(l.handshakes)+len(l.ready) >= backlog || synTTL < ttl.minimum {
		return
	}
	c, config := l.stack.newStream(local, remote, ttl)
	c.conn, c.listener = tcp.Accept(l.stack.now(), config, syn), l
	l.handshakes = append(l.handshakes, c)
	c.update()
}

func (l *listener) endHandshake(c *stream) {
	c.listener = nil
	l.handshakes = slices.DeleteFunc(l.handshakes, func(other *stream) bool { return other == c })
	if c.conn.Established() {
		l.ready = append(l.ready, c)
		l.changed.Broadcast()
	}
}
