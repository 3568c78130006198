//go:build meshsim_host && linux && (amd64 || arm64)

package sockets_test

import (
	"encoding/binary"
	"fmt"
	"net"
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
	"pgregory.net/rapid"
)

func oneOf[T any](t *rapid.T, values ...T) T { return rapid.SampledFrom(values).Draw(t, "") }

// socketOption is an option with the values to which steps set it. Without any, they only read it.
type socketOption struct {
	name          string
	level, number int
	values        []int
}

var (
	flagValues = []int{1, 0, 2}
	byteValues = []int{7, 1, 255, 0, -1, -2, 256}

	receiveOptions = []socketOption{
		{"IP_PKTINFO", unix.SOL_IP, unix.IP_PKTINFO, flagValues},
		{"IP_RECVTTL", unix.SOL_IP, unix.IP_RECVTTL, flagValues},
		{"IP_RECVTOS", unix.SOL_IP, unix.IP_RECVTOS, flagValues},
		{"IPV6_RECVPKTINFO", unix.SOL_IPV6, unix.IPV6_RECVPKTINFO, flagValues},
		{"IPV6_RECVHOPLIMIT", unix.SOL_IPV6, unix.IPV6_RECVHOPLIMIT, flagValues},
		{"IPV6_RECVTCLASS", unix.SOL_IPV6, unix.IPV6_RECVTCLASS, flagValues},
	}
	socketOptions = []socketOption{
		{"IP_TTL", unix.SOL_IP, unix.IP_TTL, byteValues},
		{"IP_TOS", unix.SOL_IP, unix.IP_TOS, byteValues},
		{"IP_MULTICAST_TTL", unix.SOL_IP, unix.IP_MULTICAST_TTL, byteValues},
		{"IP_MTU_DISCOVER", unix.SOL_IP, unix.IP_MTU_DISCOVER, byteValues},
		{"IP_MULTICAST_LOOP", unix.SOL_IP, unix.IP_MULTICAST_LOOP, flagValues},
		{"IP_MTU", unix.SOL_IP, unix.IP_MTU, nil},
		{"IPV6_UNICAST_HOPS", unix.SOL_IPV6, unix.IPV6_UNICAST_HOPS, byteValues},
		{"IPV6_TCLASS", unix.SOL_IPV6, unix.IPV6_TCLASS, byteValues},
		{"IPV6_MULTICAST_HOPS", unix.SOL_IPV6, unix.IPV6_MULTICAST_HOPS, byteValues},
		{"IPV6_MULTICAST_LOOP", unix.SOL_IPV6, unix.IPV6_MULTICAST_LOOP, flagValues},
		{"IPV6_V6ONLY", unix.SOL_IPV6, unix.IPV6_V6ONLY, flagValues},
		{"IPV6_RECVPATHMTU", unix.SOL_IPV6, unix.IPV6_RECVPATHMTU, flagValues},
		{"SO_RCVBUF", unix.SOL_SOCKET, unix.SO_RCVBUF, []int{100_000}},
		{"SO_SNDBUF", unix.SOL_SOCKET, unix.SO_SNDBUF, []int{100_000}},
		{"SO_KEEPALIVE", unix.SOL_SOCKET, unix.SO_KEEPALIVE, flagValues},
		{"SO_BROADCAST", unix.SOL_SOCKET, unix.SO_BROADCAST, flagValues},
		{"SO_ERROR", unix.SOL_SOCKET, unix.SO_ERROR, nil},
		{"SO_TYPE", unix.SOL_SOCKET, unix.SO_TYPE, nil},
		{"SO_DOMAIN", unix.SOL_SOCKET, unix.SO_DOMAIN, nil},
		{"SO_PROTOCOL", unix.SOL_SOCKET, unix.SO_PROTOCOL, nil},
		{"SO_REUSEADDR", unix.SOL_SOCKET, unix.SO_REUSEADDR, nil},
		{"TCP_KEEPCNT", unix.SOL_TCP, unix.TCP_KEEPCNT, byteValues},
		{"TCP_KEEPINTVL", unix.SOL_TCP, unix.TCP_KEEPINTVL, byteValues},
		{"TCP_NODELAY", unix.SOL_TCP, unix.TCP_NODELAY, nil},
		{"UDP_SEGMENT", unix.SOL_UDP, unix.UDP_SEGMENT, nil},
	}
)

func optionStep(t *rapid.T, side int, options []socketOption) step {
	o, value := oneOf(t, options...), 0
	if o.values != nil {
		value = oneOf(t, o.values...)
	}
	return func(p *pair) {
		p.control(side, func(fd int) {
			get := func() {
				v, err := unix.GetsockoptInt(fd, o.level, o.number)
				p.note("get "+o.name, v, err)
			}
			get()
			if o.values != nil {
				p.note("set "+o.name, side, value, unix.SetsockoptInt(fd, o.level, o.number, value))
				get()
			}
		})
	}
}

// receiveStep calls recvmsg or recvfrom. If wait is set, it waits for a result.
func receiveStep(t *rapid.T, side, flags int, wait bool) step {
	size, room, plain := oneOf(t, 100, 3, 1), oneOf(t, 200, 0, 15, 18, 32, 52), oneOf(t, false, false, true)
	return func(p *pair) {
		data, control := make([]byte, size), make([]byte, room)
		var n, controlSize, resultFlags int
		var from unix.Sockaddr
		var err error
		waitErr := p.raw(side).Read(func(fd uintptr) bool {
			if plain {
				n, from, err = unix.Recvfrom(int(fd), data, flags)
			} else {
				n, controlSize, resultFlags, from, err = unix.RecvmsgBuffers(int(fd), [][]byte{data[:1], data[1:]}, control, flags)
			}
			return !wait || err != unix.EAGAIN
		})
		p.note(fmt.Sprint("receive ", side, flags), n, data[:min(max(n, 0), size)], control[:controlSize], resultFlags, from, err, waitErr)
	}
}

func namesStep(side int) step {
	return func(p *pair) {
		p.control(side, func(fd int) {
			peer, err := unix.Getpeername(fd)
			p.note("names", must(unix.Getsockname(fd)), peer, err)
		})
	}
}

func streamStep(t *rapid.T) step {
	side, data := oneOf(t, 0, 1), rapid.SliceOfN(rapid.Byte(), 1, 8).Draw(t, "data")
	switch oneOf(t, "write", "receive", "option", "receive", "writev", "names", "shutdown", "close") {
	case "write":
		return func(p *pair) { p.note("write", side, errOf(p.conns[side].Write(data))) }
	case "writev":
		return func(p *pair) {
			p.control(side, func(fd int) { p.note("writev", side, errOf(unix.Writev(fd, [][]byte{data, data}))) })
		}
	case "receive":
		return receiveStep(t, side, oneOf(t, 0, unix.MSG_PEEK), false)
	case "option":
		return optionStep(t, side, socketOptions)
	case "names":
		return namesStep(side)
	case "shutdown":
		return func(p *pair) {
			p.note("shutdown", side, p.conns[side].(*net.TCPConn).CloseWrite())
			p.shut[side] = true
		}
	}
	linger := oneOf(t, -1, 0)
	return func(p *pair) {
		if !p.shut[side] { // after a FIN, settle could not tell whether a reset is still to come
			p.note("close", side, linger, p.conns[side].(*net.TCPConn).SetLinger(linger), p.conns[side].Close())
			p.shut[side] = true
		}
	}
}

// datagramStep never closes a socket, since another program could then get its port and the peer's datagrams.
func datagramStep(t *rapid.T) step {
	side := oneOf(t, 0, 1)
	switch oneOf(t, "exchange", "request", "option", "exchange", "request", "batch", "group", "receive", "names") {
	case "exchange":
		return exchangeStep(t, side)
	case "request":
		return optionStep(t, side, receiveOptions)
	case "option":
		return optionStep(t, side, socketOptions)
	case "batch":
		return batchStep(t)
	case "group":
		return groupStep(t, side)
	case "receive":
		return receiveStep(t, side, 0, false)
	}
	return namesStep(side)
}

func controlMessage(t *rapid.T) []byte {
	kind := oneOf(t, [2]uint32{unix.SOL_IP, unix.IP_TTL}, [2]uint32{unix.SOL_IP, unix.IP_TOS},
		[2]uint32{unix.SOL_IPV6, unix.IPV6_HOPLIMIT}, [2]uint32{unix.SOL_IPV6, unix.IPV6_TCLASS})
	size, value := oneOf[uint32](t, 20, 20, 20, 17, 18), oneOf[uint32](t, 9, 255, 0, 256)
	return must(binary.Append(nil, binary.LittleEndian, []uint32{size, 0, kind[0], kind[1], value, 0}))
}

// exchangeStep sends a datagram to a side, which peeks at it and then reads it.
func exchangeStep(t *rapid.T, side int) step {
	data := slices.Repeat([]byte{rapid.Byte().Draw(t, "byte")}, oneOf(t, 5, 0, 1, 2000, 65507, 65508, 65528))
	control := slices.Concat(rapid.SliceOfN(rapid.Custom(controlMessage), 0, 2).Draw(t, "control")...)
	if len(data) > 2000 {
		control = nil // which of two errors comes first is not specified
	}
	peek := receiveStep(t, side, unix.MSG_PEEK|oneOf(t, 0, unix.MSG_TRUNC), true)
	return func(p *pair) {
		var to *net.UDPAddr
		if side == 1 {
			to = p.conns[1].LocalAddr().(*net.UDPAddr)
		}
		_, _, err := p.conns[1-side].(*net.UDPConn).WriteMsgUDP(data, control, to)
		p.note("send", side, len(data), control, err)
		if err == nil {
			peek(p)
			b, oob := make([]byte, 5), make([]byte, 100)
			n, oobn, flags, from, err := p.conns[side].(*net.UDPConn).ReadMsgUDPAddrPort(b, oob)
			p.note("read", b[:n], oob[:oobn], flags, from, err)
		}
	}
}

// batchStep sends datagrams with sendmmsg, of which some are too large, and receives them with recvmmsg.
func batchStep(t *rapid.T) step {
	sizes := rapid.SliceOfN(rapid.SampledFrom([]int{1, 9, 0, 70000}), 1, 4).Draw(t, "sizes")
	call := func(trap, fd uintptr, sizes []int) (lengths []uint32, _ error) {
		messages := make([]struct {
			unix.Msghdr
			length uint32
		}, len(sizes))
		for i, size := range sizes {
			messages[i].Iov, messages[i].Iovlen = &unix.Iovec{Base: &make([]byte, size+1)[0], Len: uint64(size)}, 1
		}
		n, _, errno := unix.Syscall6(trap, fd, uintptr(unsafe.Pointer(&messages[0])), uintptr(len(sizes)), 0, 0, 0)
		for i := range int(n) {
			lengths = append(lengths, messages[i].length)
		}
		return lengths, errno
	}
	return func(p *pair) {
		var sent, received []uint32
		var err error
		p.control(1, func(fd int) { sent, err = call(unix.SYS_SENDMMSG, uintptr(fd), sizes) })
		waitErr := p.raw(0).Read(func(fd uintptr) bool {
			lengths, _ := call(unix.SYS_RECVMMSG, fd, []int{5, 5, 5, 5})
			received = append(received, lengths...)
			return len(received) >= len(sent)
		})
		slices.Sort(received) // Linux may reorder them if the sender moves to another CPU
		p.note("batch", sent, err, received, waitErr)
	}
}

// groupStep changes a membership on the loopback interface several times. Nothing is sent to the group.
func groupStep(t *rapid.T, side int) step {
	requests := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) [2]int {
		return [2]int{rapid.IntRange(unix.MCAST_JOIN_GROUP, unix.MCAST_LEAVE_SOURCE_GROUP).Draw(t, "option"), oneOf(t, 1, 2)}
	}), 3, 8).Draw(t, "requests")
	return func(p *pair) {
		for _, r := range requests {
			value := [264]byte{0: 1, 8: unix.AF_INET, 12: 239, 15: 74, 136: unix.AF_INET, 140: 127, 143: byte(r[1])}
			p.control(side, func(fd int) { p.note("group", side, r, unix.SetsockoptString(fd, unix.SOL_IP, r[0], string(value[:]))) })
		}
	}
}
