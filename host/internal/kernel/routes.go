//go:build linux && amd64

package kernel

import (
	"time"

	"golang.org/x/sys/unix"
)

// onRouteSocket answers a call on a netlink subscription to changes of routes, addresses and interfaces. Those of a
// host never change, so it stays silent.
func (k *Kernel) onRouteSocket(s openSocket, r request) (int, error) {
	fd := r.int(0)
	switch {
	case r.trap == unix.SYS_READ:
		return k.awaitRoute(s, 0)
	case r.trap == unix.SYS_RECVMSG:
		return k.awaitRoute(s, r.int(2))
	case r.trap == unix.SYS_RECVFROM:
		return k.awaitRoute(s, r.int(3))
	case r.trap == unix.SYS_BIND && r.int(2) >= unix.SizeofSockaddrNetlink:
		s.groups = (*unix.RawSockaddrNetlink)(r.pointers[1]).Groups
	case r.trap == unix.SYS_GETSOCKNAME && *(*uint32)(r.pointers[2]) >= unix.SizeofSockaddrNetlink:
		*(*unix.RawSockaddrNetlink)(r.pointers[1]) = unix.RawSockaddrNetlink{Family: unix.AF_NETLINK, Pid: uint32(fd), Groups: s.groups}
		*(*uint32)(r.pointers[2]) = unix.SizeofSockaddrNetlink
	case r.trap == unix.SYS_GETSOCKOPT && r.int(1) == unix.SOL_SOCKET && r.int(2) == unix.SO_TYPE && *(*uint32)(r.pointers[4]) == 4:
		*(*int32)(r.pointers[3]) = unix.SOCK_RAW
	case r.trap == unix.SYS_SETSOCKOPT: // only the timeout affects a socket without messages
	default:
		k.Refused(r.name() + " on a netlink socket")
		return 0, unix.EOPNOTSUPP
	}
	k.sockets.Store(fd, s)
	return 0, nil
}

// awaitRoute answers a receive. As on Linux, closing the socket does not end it.
func (k *Kernel) awaitRoute(s openSocket, flags int) (int, error) {
	switch {
	case s.nonblocking, flags&unix.MSG_DONTWAIT != 0:
	case s.timeout != 0:
		k.block(func() { time.Sleep(s.timeout) })
	default:
		k.block(func() { select {} })
	}
	return 0, unix.EAGAIN
}
