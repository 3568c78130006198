package sockets

import (
	"cmp"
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
)

type udpSocket struct {
	socket
	queue   []datagram
	queued  int  // the sum of the queue's footprints
	buffer  int  // its limit
	refused bool // the peer's port is closed, and no call has reported it yet

	groups       []netip.Addr // that it has joined
	noLoop       bool
	dontFragment bool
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
	h, size := ipHeader{protocol: protocolUDP, dst: to.Addr()}, udpHeaderLen+len(data)
	switch {
	case !to.IsValid():
		return syscall.EDESTADDRREQ
	case to.Port() == 0:
		return syscall.EINVAL
	case size > h.maxPayload(), u.dontFragment && h.len()+size > u.stack.config.MTU:
		return syscall.EMSGSIZE
	case u.refused:
		u.refused = false
		return syscall.ECONNREFUSED
	}
	src, dst, err := u.stack.route(u.local, to)
	if err != nil {
		return err
	}
	h.src, h.dst = src.Addr(), dst.Addr()
	payload := make([]byte, 0, size)
	for _, field := range [...]uint16{src.Port(), dst.Port(), uint16(size), 0} {
		payload = binary.BigEndian.AppendUint16(payload, field)
	}
	if payload = append(payload, data...); h.dst.Is6() { // only IPv4 may omit the checksum
		binary.BigEndian.PutUint16(payload[6:], cmp.Or(h.checksum(payload), 0xffff))
	}
	u.stack.send(h, payload)
	if isGroup(h.dst) && !(u.noLoop && h.dst.IsMulticast()) {
		u.stack.loop(h, payload)
	}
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
	switch u, d := s.udp.find(dst, src), (datagram{src, payload[udpHeaderLen:]}); {
	case isGroup(h.dst):
		s.receiveForGroup(dst, d)
	case u == nil:
		s.sendPortUnreachable(h, payload[:udpHeaderLen])
	default:
		u.enqueue(d)
	}
}

func (u *udpSocket) enqueue(d datagram) {
	if len(u.queue) == 0 || u.queued+d.footprint() <= u.buffer {
		u.queue = append(u.queue, d)
		u.queued += d.footprint()
		u.changed.Broadcast()
	}
}

// sendPortUnreachable sends the ICMP message of RFC 792 or RFC 4443, which quotes the datagram's headers.
func (s *Stack) sendPortUnreachable(h ipHeader, udpHeader []byte) {
	reply, message := h.reply(protocolICMP), []byte{3, 3, 0, 0, 0, 0, 0, 0}
	if h.dst.Is6() {
		reply.protocol, message[0], message[1] = protocolICMP6, 1, 4
	}
	if message = append(message, ipPacket{ipHeader: h, payload: udpHeader}.marshal()...); h.dst.Is6() {
		binary.BigEndian.PutUint16(message[2:], reply.checksum(message))
	}
	s.send(reply, message)
}

func (s *Stack) receiveICMP(h ipHeader, payload []byte) {
	if len(payload) != icmpHeaderLen+h.len()+udpHeaderLen {
		return
	}
	src, dst := h.reply(protocolUDP).endpoints(payload[icmpHeaderLen+h.len():])
	if u := s.udp.find(src, dst); u != nil && u.remote == dst {
		u.refused = true
		u.changed.Broadcast()
	}
}
