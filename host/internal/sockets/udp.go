package sockets

import (
	"encoding/binary"
	"io"
	"math/bits"
	"net/netip"
	"os"
	"syscall"
)

const (
	udpHeaderLen  = 8
	icmpHeaderLen = 8

	maxDatagram = 65535 - ipHeaderLen - udpHeaderLen
)

type udpSocket struct {
	socket
	queue   []datagram
	queued  int  // the sum of the queue's footprints
	buffer  int  // its limit
	refused bool // the peer's port is closed, and no call has reported it yet
}

type datagram struct {
	from netip.AddrPort
	data []byte
}

// footprint returns the space that a datagram takes in a receive buffer. As on Linux, the default buffer
// holds 256 small datagrams or 92 that fill an Ethernet frame.
func (d datagram) footprint() int {
	const overhead, descriptor = 379, 256 // within the allocation, and beside it
	switch size := len(d.data) + overhead; {
	case size <= 576:
		return 576 + descriptor
	case size <= 16384:
		return 1<<bits.Len(uint(size-1)) + descriptor
	}
	return len(d.data) + 576 + descriptor // the data is in pages of its own
}

// SetReadBuffer sets the size of the receive buffer.
func (u *udpSocket) SetReadBuffer(bytes int) {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	u.buffer = bytes
}

// OpenUDP returns a UDP socket, which is connected unless remote is zero.
func (s *Stack) OpenUDP(local, remote netip.AddrPort, reusePort bool) (io.Closer, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	local, err := s.bind(local, s.udp.inUse(reusePort && local.Port() != 0))
	if err != nil {
		return nil, os.NewSyscallError("bind", err)
	}
	if remote.IsValid() {
		if local, remote, err = s.route(local, remote); err != nil {
			return nil, os.NewSyscallError("connect", err)
		}
	}
	u := &udpSocket{}
	u.init(s, local, remote)
	u.reusePort = reusePort
	s.udp.add(u)
	return u, nil
}

// Close discards the queued datagrams and frees the port.
func (u *udpSocket) Close() error {
	return u.close(func() {
		u.stack.udp.remove(u)
		u.queue = nil
	})
}

// Send sends one datagram, to the connected peer if to is zero. It never blocks.
func (u *udpSocket) Send(data []byte, to netip.AddrPort) error {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	if err := u.check(&u.write); err != nil {
		return err
	}
	if !to.IsValid() {
		to = u.remote
	}
	switch {
	case !to.IsValid():
		return syscall.EDESTADDRREQ
	case to.Port() == 0:
		return syscall.EINVAL
	case len(data) > maxDatagram:
		return syscall.EMSGSIZE
	case u.refused:
		u.refused = false
		return syscall.ECONNREFUSED
	}
	src, dst, err := u.stack.route(u.local, to)
	if err != nil {
		return err
	}
	h := ipHeader{protocolUDP, src.Addr(), dst.Addr()}
	packet := h.start(udpHeaderLen + len(data))
	for _, field := range [...]uint16{src.Port(), dst.Port(), uint16(udpHeaderLen + len(data)), 0} {
		packet = binary.BigEndian.AppendUint16(packet, field)
	}
	u.stack.send(h, append(packet, data...))
	return nil
}

// Receive returns the next datagram, which the caller must not modify. If there is none,
// it waits if block is set, and otherwise returns EAGAIN.
func (u *udpSocket) Receive(block bool) ([]byte, netip.AddrPort, error) {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	switch err := u.wait(&u.read, func() bool { return !block || u.readable() }); {
	case err != nil:
		return nil, netip.AddrPort{}, err
	case u.refused:
		u.refused = false
		return nil, netip.AddrPort{}, syscall.ECONNREFUSED
	case len(u.queue) == 0:
		return nil, netip.AddrPort{}, syscall.EAGAIN
	}
	d := pop(&u.queue)
	u.queued -= d.footprint()
	return d.data, d.from, nil
}

// WaitRead blocks until Receive has something to return.
func (u *udpSocket) WaitRead() error {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	return u.wait(&u.read, u.readable)
}

func (u *udpSocket) readable() bool { return len(u.queue) > 0 || u.refused }

func (s *Stack) receiveUDP(h ipHeader, payload []byte) {
	if len(payload) < udpHeaderLen {
		return
	}
	src, dst := h.endpoints(payload)
	u, d := s.udp.find(dst, src), datagram{src, payload[udpHeaderLen:]}
	switch {
	case u == nil:
		s.sendPortUnreachable(h, payload[:udpHeaderLen])
	case len(u.queue) == 0 || u.queued+d.footprint() <= u.buffer:
		u.queue = append(u.queue, d)
		u.queued += d.footprint()
		u.changed.Broadcast()
	}
}

// sendPortUnreachable sends the ICMP message of RFC 792, which quotes the datagram's headers.
func (s *Stack) sendPortUnreachable(h ipHeader, udpHeader []byte) {
	reply := h.reply(protocolICMP)
	packet := append(reply.start(icmpHeaderLen+ipHeaderLen+udpHeaderLen), 3, 3, 0, 0, 0, 0, 0, 0)
	s.send(reply, append(append(packet, h.start(udpHeaderLen)...), udpHeader...))
}

func (s *Stack) receiveICMP(h ipHeader, payload []byte) {
	if len(payload) != icmpHeaderLen+ipHeaderLen+udpHeaderLen {
		return
	}
	src, dst := h.reply(protocolUDP).endpoints(payload[icmpHeaderLen+ipHeaderLen:])
	if u := s.udp.find(src, dst); u != nil && u.remote == dst {
		u.refused = true
		u.changed.Broadcast()
	}
}
