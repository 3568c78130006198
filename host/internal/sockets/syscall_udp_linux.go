//go:build amd64 || arm64

package sockets

import (
	"io"
	"net/netip"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// SyscallUDP is a UDP socket from syscall.Socket. Unlike one of package net, it can block in a system call, and it is
// bound and connected in separate steps. Its port is 0 until it is bound.
type SyscallUDP struct {
	*descriptor
	udp *udpSocket

	blocks              bool
	timeout             time.Duration // of a blocking receive; 0 means none
	fileDeadline        deadline
	readShut, writeShut bool

	// As on Linux, the socket outlives its descriptor while a receive waits or package net has a duplicate.
	closed, adopted bool
	calls           int // in progress
}

// NewSyscallUDP returns an unbound, non-blocking socket.
func (s *Stack) NewSyscallUDP(ipv6 bool, refused, ignored func(call string)) *SyscallUDP {
	d := s.NewDescriptor(true, ipv6, false, refused, ignored).(*descriptor)
	delete(d.options, soBroadcast)
	c := &SyscallUDP{descriptor: d, udp: &udpSocket{descriptor: d}}
	c.udp.init(s, netip.AddrPort{}, netip.AddrPort{})
	d.socket = c.udp
	d.blockingReceive = c.awaitDatagram
	return c
}

// SetBlocking sets whether receives wait, and for how long at most.
func (c *SyscallUDP) SetBlocking(blocks bool, timeout time.Duration) {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	c.blocks, c.timeout = blocks, timeout
}

// Syscall extends the descriptor's calls by bind, connect and shutdown.
func (c *SyscallUDP) Syscall(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (int, error) {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	if c.udp.closed {
		c.refused("a call on a socket whose duplicate was closed")
		return 0, unix.EBADF
	}
	switch trap {
	case unix.SYS_BIND:
		return 0, c.bind(parseSockaddr(array((*byte)(pointers[1]), int(words[2]))))
	case unix.SYS_CONNECT:
		return 0, c.connect(parseSockaddr(array((*byte)(pointers[1]), int(words[2]))))
	case unix.SYS_SHUTDOWN:
		return 0, c.shutdown(uint32(words[1]))
	case unix.SYS_RECVMMSG:
		if words[4] != 0 {
			c.ignored("the timeout of recvmmsg")
		}
	case unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_SENDTO, unix.SYS_SENDMSG, unix.SYS_SENDMMSG:
		if err := c.ensureBound(); err != nil {
			return 0, err
		}
		if c.writeShut {
			return 0, unix.EPIPE
		}
	}
	c.calls++
	n, err := c.call(trap, words, pointers)
	c.calls--
	c.releaseIfUnused()
	return n, err
}

func (c *SyscallUDP) bind(addr netip.AddrPort) error {
	ip := addr.Addr().Unmap()
	switch {
	case addr.Addr().Is6() && !c.ipv6:
		return unix.EAFNOSUPPORT
	case !addr.IsValid(), addr.Addr().Is6() != c.ipv6, c.bound(), ip.Is4() && c.enabled(ipv6V6Only):
		return unix.EINVAL
	case isGroup(ip):
		c.ignored("the multicast or broadcast address in a bind")
		ip = unspecified(ip.Is6())
	case ip.Is6():
		ip = c.bindAddr(ip)
	}
	reusePort := c.enabled(soReuseAddr) || c.enabled(soReusePort)
	local, err := c.stack.bind(netip.AddrPortFrom(ip, addr.Port()), c.stack.udp.inUse(reusePort && addr.Port() != 0))
	if err != nil {
		return err
	}
	c.udp.local, c.udp.reusePort = local, reusePort
	c.stack.udp.add(c.udp)
	return nil
}

func (c *SyscallUDP) ensureBound() error {
	if c.bound() {
		return nil
	}
	return c.bind(netip.AddrPortFrom(unspecified(c.ipv6), 0))
}

func (c *SyscallUDP) connect(peer netip.AddrPort) error {
	if !peer.IsValid() { // such as AF_UNSPEC, which would disconnect
		return unix.ENOSYS
	}
	if err := c.ensureBound(); err != nil {
		return err
	}
	local, remote, err := c.stack.route(c.udp.local, netip.AddrPortFrom(peer.Addr().Unmap(), peer.Port()))
	if err == nil {
		c.udp.local, c.udp.remote = local, remote
	}
	return err
}

// shutdown takes effect even if it returns ENOTCONN. Programs rely on that to end a blocking receive.
func (c *SyscallUDP) shutdown(how uint32) error {
	if how > unix.SHUT_RDWR {
		return unix.EINVAL
	}
	c.readShut = c.readShut || how != unix.SHUT_WR
	c.writeShut = c.writeShut || how != unix.SHUT_RD
	c.udp.changed.Broadcast()
	if !c.udp.remote.IsValid() {
		return unix.ENOTCONN
	}
	return nil
}

func (c *SyscallUDP) ready() bool { return c.udp.readable() || c.readShut }

func (c *SyscallUDP) awaitDatagram(peek bool) (datagram, error) {
	if !c.blocks || c.udp.readable() {
		return c.udp.receive(peek)
	}
	var limit deadline
	if c.timeout != 0 {
		c.udp.arm(&limit, c.timeout)
		defer limit.clear()
	}
	err := c.udp.wait(&limit, c.ready)
	if err == nil && !c.udp.readable() { // it was shut down
		return datagram{}, nil
	}
	return c.udp.receive(peek)
}

// Close closes the descriptor. It ends the waits of an os.File, but not a blocking receive.
func (c *SyscallUDP) Close() error {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	c.closed = true
	c.fileDeadline.clear()
	c.udp.changed.Broadcast()
	c.releaseIfUnused()
	return nil
}

func (c *SyscallUDP) releaseIfUnused() {
	if c.closed && !c.adopted && c.calls == 0 {
		c.stack.udp.remove(c.udp)
	}
}

// Adopt gives package net a duplicate. It returns nil if there is one already, or if no port is free.
func (c *SyscallUDP) Adopt() (descriptor any, socket io.Closer) {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	if c.adopted || c.ensureBound() != nil {
		return nil, nil
	}
	c.adopted = true
	return c.descriptor, c.udp
}

// SetReadDeadline sets the deadline of Wait.
func (c *SyscallUDP) SetReadDeadline(t time.Time) error { return c.udp.setDeadline(&c.fileDeadline, t) }

// Wait blocks an os.File until it can read.
func (c *SyscallUDP) Wait() error {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	err := c.udp.wait(&c.fileDeadline, func() bool { return c.closed || c.udp.readable() })
	if c.closed {
		return errClosed
	}
	return err
}

// Events returns the events that poll reports if it is asked for these.
func (c *SyscallUDP) Events(wanted int16) int16 {
	c.stack.mu.Lock()
	defer c.stack.mu.Unlock()
	return c.events(wanted)
}

func (c *SyscallUDP) events(wanted int16) int16 {
	optional := unix.POLLOUT | unix.POLLIN*boolInt(len(c.udp.queue) > 0 || c.readShut)
	always := unix.POLLERR*boolInt(c.udp.refused) | unix.POLLHUP*boolInt(c.readShut && c.writeShut)
	return int16(optional)&wanted | int16(always)
}

// AfterEvents calls f as soon as Events is not zero, unless stop is called first.
func (c *SyscallUDP) AfterEvents(wanted int16, f func()) (stop func()) {
	var stopped deadline
	go func() {
		c.stack.mu.Lock()
		err := c.udp.wait(&stopped, func() bool { return c.events(wanted) != 0 })
		c.stack.mu.Unlock()
		if err == nil {
			f()
		}
	}()
	return func() { c.udp.setDeadline(&stopped, time.Now()) }
}
