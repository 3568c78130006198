package sockets

import (
	"context"
	"io"
	"maps"
	"net/netip"
	"syscall"
)

// descriptor is a socket as a program sees it: with an address family, options and control messages, all in
// Linux's encoding. It exists before the socket is bound. The stack's mutex guards it.
type descriptor struct {
	stack           *Stack
	datagrams, ipv6 bool
	socket          boundSocket // nil until Open succeeds

	options       map[option]int // those that were set
	multicastAddr [4]byte        // by which IP_MULTICAST_IF named the interface
	groups        []*membership
	filter        filter

	blockingReceive func(peek bool) (datagram, error) // nil if package net opened the socket

	refused, ignored func(call string) // add a warning to the run's summary
}

// boundSocket is a *udpSocket, a *stream or a *listener.
type boundSocket interface {
	io.Closer
	base() *socket
}

// NewDescriptor returns an unbound socket with the options that package net sets by default.
func (s *Stack) NewDescriptor(datagrams, ipv6, ipv6Only bool, refused, ignored func(call string)) any {
	d := &descriptor{stack: s, datagrams: datagrams, ipv6: ipv6, refused: refused, ignored: ignored}
	d.options = map[option]int{soBroadcast: boolInt(datagrams), ipv6V6Only: boolInt(ipv6Only)}
	if !datagrams {
		d.options[soRcvBuf], d.options[soSndBuf] = 0, 0 // package tcp chooses them
	}
	return d
}

// Open binds the socket, and connects it unless remote is zero. A TCP socket without a peer listens.
func (d *descriptor) Open(ctx context.Context, local, remote netip.AddrPort) (io.Closer, error) {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	local = netip.AddrPortFrom(d.bindAddr(local.Addr()), local.Port())
	var err error
	switch {
	case d.datagrams:
		d.socket, err = d.stack.openUDP(d, local, remote)
	case remote.IsValid():
		d.socket, err = d.stack.dialTCP(ctx, d, local, remote)
	default:
		d.socket, err = d.stack.listenTCP(d, local)
	}
	if local.Addr().Is6() {
		d.options[ipv6V6Only] = 1
	}
	d.configureStream()
	return d.socket, err
}

// bindAddr replaces a wildcard by the one for the IP versions that the socket serves.
func (d *descriptor) bindAddr(ip netip.Addr) netip.Addr {
	switch {
	case !isWildcard(ip):
		return ip
	case !d.ipv6:
		return netip.IPv4Unspecified()
	case d.enabled(ipv6V6Only):
		return netip.IPv6Unspecified()
	}
	return netip.Addr{}
}

// Inherit returns the descriptor of a stream that this listener has accepted.
func (d *descriptor) Inherit(accepted io.Closer) any {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	child := *d
	child.socket, child.options = accepted.(*stream), maps.Clone(d.options)
	child.configureStream()
	return &child
}

// Addrs returns the socket's address, and that of its peer or zero.
func (d *descriptor) Addrs() (local, remote netip.AddrPort) {
	if d.socket != nil {
		local, remote = d.socket.base().local, d.socket.base().remote
	}
	if isWildcard(local.Addr()) {
		local = netip.AddrPortFrom(unspecified(d.ipv6), local.Port())
	}
	return d.inFamily(local), d.inFamily(remote)
}

func (d *descriptor) bound() bool { return d.socket != nil && d.socket.base().local.Port() != 0 }

// disconnected reports whether the socket had a TCP connection that has ended, which also frees its port.
func (d *descriptor) disconnected() bool {
	c, ok := d.socket.(*stream)
	return ok && c.conn.Done()
}

// inFamily maps an IPv4 address to IPv6 if that is the socket's family.
func (d *descriptor) inFamily(a netip.AddrPort) netip.AddrPort {
	if d.ipv6 && a.Addr().Is4() {
		return netip.AddrPortFrom(netip.AddrFrom16(a.Addr().As16()), a.Port())
	}
	return a
}

// Poll returns an error if the socket is closed or the deadline for writing or reading has passed. If block is
// set, it first waits until such a call has a result.
func (d *descriptor) Poll(write, block bool) error {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	switch s := d.socket.(type) {
	case *stream:
		if write {
			return s.wait(&s.write, func() bool { return !block || s.writable() })
		}
		return s.wait(&s.read, func() bool { return !block || s.readable() })
	case *udpSocket:
		if write { // the send buffer never fills, so no event would end the wait
			return s.wait(&s.write, func() bool { return !block })
		}
		return s.wait(&s.read, func() bool { return !block || s.readable() })
	}
	d.refused("reading or writing a socket before it is open")
	return syscall.EOPNOTSUPP
}

// ReadMsg waits for a datagram. The caller must not modify it. Its control messages are truncated to controlSize.
func (d *descriptor) ReadMsg(controlSize int) (data, control []byte, truncated bool, from netip.AddrPort, err error) {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	u := d.socket.(*udpSocket)
	if err := u.wait(&u.read, u.readable); err != nil {
		return nil, nil, false, from, err
	}
	m, err := u.receive(false)
	if err != nil {
		return nil, nil, false, from, err
	}
	control, truncated = d.marshalControl(m.header, controlSize)
	return m.data, control, truncated, d.inFamily(m.from), nil
}

// WriteMsg sends a datagram, to the connected peer if to is zero. It never blocks.
func (d *descriptor) WriteMsg(data, control []byte, to netip.AddrPort) error {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	u := d.socket.(*udpSocket)
	if err := u.check(&u.write); err != nil {
		return err
	}
	return u.send(data, control, to)
}
