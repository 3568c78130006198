//go:build amd64 || arm64

package sockets

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
)

// maxBatch is Linux's UIO_MAXIOV.
const maxBatch = 1024

// mmsghdr is an element of a batch.
type mmsghdr struct {
	unix.Msghdr
	length uint32
}

// Syscall answers a system call on the socket. The error is an Errno, and ENOSYS if the call is not
// simulated. The pointers may point into the caller's stack, so nothing made from them may be stored on the heap.
func (d *descriptor) Syscall(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (int, error) {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	return d.call(trap, words, pointers)
}

func (d *descriptor) call(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (int, error) {
	number := func(i int) int { return int(int32(words[i])) }
	bytes := func(i int) []byte { return array((*byte)(pointers[i]), int(words[i+1])) }
	switch trap {
	case unix.SYS_READ:
		if words[2] == 0 {
			return 0, nil
		}
		return d.recvfrom(bytes(1), 0, nil, nil)
	case unix.SYS_RECVFROM:
		return d.recvfrom(bytes(1), number(3), (*byte)(pointers[4]), (*uint32)(pointers[5]))
	case unix.SYS_READV:
		return d.recvmsg(&unix.Msghdr{Iov: (*unix.Iovec)(pointers[1]), Iovlen: uint64(words[2])}, 0)
	case unix.SYS_RECVMSG:
		return d.recvmsg((*unix.Msghdr)(pointers[1]), number(2))
	case unix.SYS_RECVMMSG:
		return batch(d.recvmsg, array((*mmsghdr)(pointers[1]), number(2)), number(3))
	case unix.SYS_WRITE:
		return d.send(bytes(1), nil, nil, 0)
	case unix.SYS_SENDTO:
		return d.send(bytes(1), nil, bytes(4), number(3))
	case unix.SYS_WRITEV:
		return d.sendmsg(&unix.Msghdr{Iov: (*unix.Iovec)(pointers[1]), Iovlen: uint64(words[2])}, 0)
	case unix.SYS_SENDMSG:
		return d.sendmsg((*unix.Msghdr)(pointers[1]), number(2))
	case unix.SYS_SENDMMSG:
		return batch(d.sendmsg, array((*mmsghdr)(pointers[1]), min(number(2), maxBatch)), number(3))
	case unix.SYS_SETSOCKOPT:
		return 0, d.setsockopt(newOption(number(1), number(2)), bytes(3))
	case unix.SYS_GETSOCKOPT:
		value, err := d.getsockopt(newOption(number(1), number(2)))
		if size := (*uint32)(pointers[4]); err == nil && size != nil {
			*size = uint32(copy(array((*byte)(pointers[3]), int(*size)), value))
		}
		return 0, err
	case unix.SYS_GETSOCKNAME:
		local, _ := d.Addrs()
		putSockaddr(local, (*byte)(pointers[1]), (*uint32)(pointers[2]))
		return 0, nil
	case unix.SYS_GETPEERNAME:
		_, remote := d.Addrs()
		if !remote.IsValid() || d.disconnected() {
			return 0, unix.ENOTCONN
		}
		putSockaddr(remote, (*byte)(pointers[1]), (*uint32)(pointers[2]))
		return 0, nil
	}
	return 0, unix.ENOSYS
}

func array[T any](first *T, n int) []T {
	if first == nil || n < 0 {
		return nil
	}
	return unsafe.Slice(first, n)
}

// batch makes a call for each message until one fails. Only the error of the first is reported.
func batch(call func(*unix.Msghdr, int) (int, error), messages []mmsghdr, flags int) (int, error) {
	for i := range messages {
		n, err := call(&messages[i].Msghdr, flags)
		if err != nil && i == 0 {
			return 0, err
		}
		if err != nil {
			return i, nil
		}
		messages[i].length = uint32(n)
		if flags&unix.MSG_WAITFORONE != 0 {
			flags |= unix.MSG_DONTWAIT
		}
	}
	return len(messages), nil
}

// checkFlags refuses flags that are neither supported nor without effect on a non-blocking socket.
func (d *descriptor) checkFlags(call string, flags, supported int) error {
	const harmless = unix.MSG_DONTWAIT | unix.MSG_WAITALL | unix.MSG_WAITFORONE | unix.MSG_NOSIGNAL | unix.MSG_CMSG_CLOEXEC |
		unix.MSG_CONFIRM | unix.MSG_DONTROUTE | unix.MSG_EOR
	if others := flags &^ (supported | harmless); others != 0 {
		d.refused(fmt.Sprintf("%s with the flags %#x", call, others))
		return unix.EOPNOTSUPP
	}
	return nil
}

// receive returns the next datagram, or up to size bytes of a stream.
func (d *descriptor) receive(size, flags int) (m datagram, err error) {
	if err := d.checkFlags("recvmsg or recvfrom", flags, unix.MSG_PEEK|unix.MSG_TRUNC); err != nil {
		return m, err
	}
	switch s := d.socket.(type) {
	case *udpSocket:
		if d.blockingReceive != nil && flags&unix.MSG_DONTWAIT == 0 {
			return d.blockingReceive(flags&unix.MSG_PEEK != 0)
		}
		return s.receive(flags&unix.MSG_PEEK != 0)
	case *stream:
		m.data, err = s.tryRead(size, flags&unix.MSG_PEEK != 0)
		return m, err
	}
	return m, unix.ENOTCONN
}

func (d *descriptor) recvfrom(p []byte, flags int, name *byte, nameSize *uint32) (int, error) {
	m, err := d.receive(len(p), flags)
	if err != nil {
		return 0, err
	}
	putSockaddr(d.inFamily(m.from), name, nameSize)
	if n := copy(p, m.data); flags&unix.MSG_TRUNC == 0 {
		return n, nil
	}
	return len(m.data), nil
}

func (d *descriptor) recvmsg(h *unix.Msghdr, flags int) (n int, _ error) {
	buffers, size := array(h.Iov, int(h.Iovlen)), 0
	for _, b := range buffers {
		size += int(b.Len)
	}
	m, err := d.receive(size, flags)
	if err != nil {
		return 0, err
	}
	for _, b := range buffers {
		n += copy(array(b.Base, int(b.Len)), m.data[n:])
	}
	putSockaddr(d.inFamily(m.from), h.Name, &h.Namelen)
	room := array(h.Control, int(h.Controllen))
	h.Controllen, h.Flags = 0, 0
	if m.from.IsValid() { // neither a stream nor a shutdown
		control, truncated := d.marshalControl(m.header, len(room))
		h.Controllen = uint64(copy(room, control))
		h.Flags = int32(unix.MSG_CTRUNC*boolInt(truncated) | unix.MSG_TRUNC*boolInt(n < len(m.data)))
	}
	if flags&unix.MSG_TRUNC != 0 {
		return len(m.data), nil
	}
	return n, nil
}

func (d *descriptor) sendmsg(h *unix.Msghdr, flags int) (int, error) {
	var data []byte
	for _, b := range array(h.Iov, int(h.Iovlen)) {
		data = append(data, array(b.Base, int(b.Len))...)
	}
	return d.send(data, array(h.Control, int(h.Controllen)), array(h.Name, int(h.Namelen)), flags)
}

func (d *descriptor) send(data, control, name []byte, flags int) (int, error) {
	if !d.datagrams {
		flags &^= unix.MSG_MORE // on a stream, it only allows a delay
	}
	if err := d.checkFlags("sendmsg or sendto", flags, 0); err != nil {
		return 0, err
	}
	switch s := d.socket.(type) {
	case *udpSocket:
		to := parseSockaddr(name)
		if len(name) > 0 && !to.IsValid() {
			return 0, unix.EINVAL
		}
		return len(data), s.send(data, control, to)
	case *stream:
		return s.tryWrite(data)
	}
	return 0, unix.ENOTCONN
}

// putSockaddr stores as much of a struct sockaddr_in or sockaddr_in6 as fits, and its full size.
func putSockaddr(a netip.AddrPort, into *byte, size *uint32) {
	if into == nil || size == nil {
		return
	}
	var b []byte
	switch ip, port := a.Addr(), binary.BigEndian.AppendUint16(nil, a.Port()); {
	case ip.Is4():
		b = slices.Concat([]byte{unix.AF_INET, 0}, port, ip.AsSlice(), make([]byte, 8))
	case ip.Is6():
		zone := ethernetIndex * boolInt(ip.IsLinkLocalUnicast())
		b = slices.Concat([]byte{unix.AF_INET6, 0}, port, make([]byte, 4), ip.AsSlice(), marshalInt(zone))
	}
	copy(array(into, int(*size)), b)
	*size = uint32(len(b))
}

// parseSockaddr is the inverse of putSockaddr. It returns zero for other input.
func parseSockaddr(b []byte) netip.AddrPort {
	switch {
	case len(b) >= unix.SizeofSockaddrInet4 && b[0] == unix.AF_INET:
		return netip.AddrPortFrom(netip.AddrFrom4([4]byte(b[4:])), binary.BigEndian.Uint16(b[2:]))
	case len(b) >= unix.SizeofSockaddrInet6 && b[0] == unix.AF_INET6:
		return netip.AddrPortFrom(netip.AddrFrom16([16]byte(b[8:])), binary.BigEndian.Uint16(b[2:]))
	}
	return netip.AddrPort{}
}
