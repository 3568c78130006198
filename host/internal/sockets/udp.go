package sockets

import (
	"cmp"
	"encoding/binary"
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
	refused bool // the peer's port is closed, and no call has reported it yet

	descriptor *descriptor
}

// filter returns the number of bytes to keep of a datagram with its UDP header, or 0 to drop it.
type filter func(packet []byte) uint32

type datagram struct {
	header ipHeader
	from   netip.AddrPort
	data   []byte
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

// openUDP returns a UDP socket, which is connected unless remote is zero.
func (s *Stack) openUDP(d *descriptor, local, remote netip.AddrPort) (boundSocket, error) {
	reusePort := d.enabled(soReuseAddr) || d.enabled(soReusePort)
	local, err := s.bind(local, s.udp.inUse(reusePort && local.Port() != 0))
	if err != nil {
		return nil, os.NewSyscallError("bind", err)
	}
	if remote.IsValid() {
		if local, remote, err = s.route(local, remote); err != nil {
			return nil, os.NewSyscallError("connect", err)
		}
	}
	u := &udpSocket{descriptor: d}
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

// header returns the IP header of a datagram.
func (u *udpSocket) header(to netip.AddrPort, control []byte) (ipHeader, error) {
	o, err := u.descriptor.parseControl(control, to.Addr())
	if err != nil {
		return ipHeader{}, err
	}
	src, dst, err := u.stack.route(u.local, to)
	if o.via == loopbackIndex && !u.stack.isLocal(dst.Addr()) {
		o.src = localhost(to.Addr().Is6())
	}
	if err == nil && !isWildcard(o.src) {
		src, dst, err = u.stack.route(netip.AddrPortFrom(o.src, 0), to)
	}
	return ipHeader{protocolUDP, src.Addr(), dst.Addr(), byte(o.ttl), byte(o.class)}, err
}

// maxPayload returns the size of the largest datagram, with its UDP header.
func (u *udpSocket) maxPayload(h ipHeader) int {
	const do, probe = 2, 3 // the modes of IP_MTU_DISCOVER that forbid fragments
	if mode := u.descriptor.optionFor(h.dst.Is6(), ipMTUDiscover, ipv6MTUDiscover); mode == do || mode == probe {
		return u.stack.pathMTU(h.dst) - h.len()
	}
	return h.maxPayload()
}

// send sends one datagram, to the connected peer if to is zero.
func (u *udpSocket) send(data, control []byte, to netip.AddrPort) error {
	switch to = cmp.Or(to, u.remote); {
	case !to.IsValid():
		return syscall.EDESTADDRREQ
	case to.Addr().Is6() && !u.descriptor.ipv6:
		return syscall.EAFNOSUPPORT
	case to.Port() == 0:
		return syscall.EINVAL
	}
	h, err := u.header(netip.AddrPortFrom(to.Addr().Unmap(), to.Port()), control)
	size := udpHeaderLen + len(data)
	switch {
	case err != nil:
		return err
	case isGroup(h.dst) && !h.dst.IsMulticast() && !u.descriptor.enabled(soBroadcast):
		return syscall.EACCES
	case size > u.maxPayload(h):
		return syscall.EMSGSIZE
	case u.refused:
		return u.takeError()
	}
	payload := make([]byte, 0, size)
	for _, field := range [...]uint16{u.local.Port(), to.Port(), uint16(size), 0} {
		payload = binary.BigEndian.AppendUint16(payload, field)
	}
	if payload = append(payload, data...); h.dst.Is6() { // only IPv4 may omit the checksum
		binary.BigEndian.PutUint16(payload[6:], cmp.Or(h.checksum(payload), 0xffff))
	}
	if isGroup(h.dst) {
		u.sendToGroup(h, payload)
	} else {
		u.stack.send(h, payload)
	}
	return nil
}

func (u *udpSocket) takeError() error {
	if !u.refused {
		return nil
	}
	u.refused = false
	return syscall.ECONNREFUSED
}

// receive returns the next datagram without blocking. If peek is set, the datagram stays in the queue.
func (u *udpSocket) receive(peek bool) (datagram, error) {
	switch {
	case u.refused:
		return datagram{}, u.takeError()
	case len(u.queue) == 0:
		return datagram{}, syscall.EAGAIN
	case peek:
		return u.queue[0], nil
	}
	u.queued -= u.queue[0].footprint()
	return pop(&u.queue), nil
}

func (u *udpSocket) readable() bool { return len(u.queue) > 0 || u.refused }

func (s *Stack) receiveUDP(h ipHeader, payload []byte) {
	if len(payload) < udpHeaderLen {
		return
	}
	src, dst := h.endpoints(payload)
	switch u := s.udp.find(dst, src); {
	case isGroup(h.dst):
		s.receiveForGroup(h, payload)
	case u == nil:
		s.sendPortUnreachable(h, payload[:udpHeaderLen])
	default:
		u.enqueue(h, payload)
	}
}

func (u *udpSocket) enqueue(h ipHeader, payload []byte) {
	if filter := u.descriptor.filter; filter != nil {
		keep := filter(payload)
		if keep == 0 {
			return
		}
		payload = payload[:min(max(keep, udpHeaderLen), uint32(len(payload)))]
	}
	from, _ := h.endpoints(payload)
	d := datagram{h, from, payload[udpHeaderLen:]}
	if len(u.queue) == 0 || u.queued+d.footprint() <= u.descriptor.option(soRcvBuf) {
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
