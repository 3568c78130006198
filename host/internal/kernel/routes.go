//go:build linux && amd64

package kernel

import (
	"math"
	"slices"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	// Route sockets have the descriptors from firstRouteSocket on.
	firstRouteSocket, maxRouteSockets = randomFile + 1, 1024

	// pollInterval is the virtual time between two checks of the descriptors that are polled with a route socket.
	pollInterval = 100 * time.Millisecond
)

// routeSocket is a netlink subscription to changes of routes, addresses and interfaces. Those of a host never
// change, so it stays silent.
type routeSocket struct {
	nonblocking bool
	groups      uint32
	timeout     time.Duration // of a blocking receive; 0 means none
}

// socket opens a route socket, and refuses all others.
func (k *Kernel) socket(r request) (int, error) {
	if r.int(0) != unix.AF_NETLINK || r.int(2) != unix.NETLINK_ROUTE {
		return refuseSocket(k, r)
	}
	s := routeSocket{nonblocking: r.int(1)&unix.SOCK_NONBLOCK != 0}
	for fd := firstRouteSocket; fd < firstRouteSocket+maxRouteSockets; fd++ {
		if _, taken := k.routeSockets.LoadOrStore(fd, s); !taken {
			return fd, nil
		}
	}
	return 0, unix.EMFILE
}

// IsRouteSocket reports whether a descriptor is an open route socket.
func (k *Kernel) IsRouteSocket(fd int) bool {
	if fd < firstRouteSocket || fd >= firstRouteSocket+maxRouteSockets {
		return false
	}
	_, ok := k.routeSockets.Load(fd)
	return ok
}

func (k *Kernel) onRouteSocket(r request) (int, error) {
	fd := r.int(0)
	stored, _ := k.routeSockets.Load(fd)
	s := stored.(routeSocket)
	switch isFcntl := r.trap == unix.SYS_FCNTL; {
	case r.trap == unix.SYS_CLOSE:
		k.routeSockets.Delete(fd)
		return 0, nil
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
	case r.trap == unix.SYS_SETSOCKOPT: // no other option affects a socket without messages
		if r.int(1) == unix.SOL_SOCKET && r.int(2) == unix.SO_RCVTIMEO && r.words[4] >= unsafe.Sizeof(unix.Timeval{}) {
			s.timeout = time.Duration((*unix.Timeval)(r.pointers[3]).Nano())
		}
	case isFcntl && r.int(1) == unix.F_GETFL && s.nonblocking:
		return unix.O_RDWR | unix.O_NONBLOCK, nil
	case isFcntl && r.int(1) == unix.F_GETFL:
		return unix.O_RDWR, nil
	case isFcntl && r.int(1) == unix.F_SETFL:
		s.nonblocking = r.int(2)&unix.O_NONBLOCK != 0
	case isFcntl && r.int(1) == unix.F_SETFD:
	default:
		k.Refused(r.name() + " on a netlink socket")
		return 0, unix.EOPNOTSUPP
	}
	k.routeSockets.Store(fd, s)
	return 0, nil
}

// awaitRoute answers a receive. As on Linux, closing the socket does not end it.
func (k *Kernel) awaitRoute(s routeSocket, flags int) (int, error) {
	switch {
	case s.nonblocking, flags&unix.MSG_DONTWAIT != 0:
	case s.timeout != 0:
		k.block(func() { time.Sleep(s.timeout) })
	default:
		k.block(func() { select {} })
	}
	return 0, unix.EAGAIN
}

// poll answers poll and ppoll. With a route socket, it waits in virtual time. The other descriptors are usually
// pipes through which the program cancels the wait.
func (k *Kernel) poll(r request) (int, error) {
	fds := unsafe.Slice((*unix.PollFd)(r.pointers[0]), r.words[1])
	if !slices.ContainsFunc(fds, func(p unix.PollFd) bool { return k.IsRouteSocket(int(p.Fd)) }) {
		return k.pass(r)
	}
	left := time.Duration(math.MaxInt64)
	if r.trap == unix.SYS_POLL && r.int(2) >= 0 {
		left = time.Duration(r.int(2)) * time.Millisecond
	} else if r.trap == unix.SYS_PPOLL && r.pointers[2] != nil {
		left = time.Duration((*unix.Timespec)(r.pointers[2]).Nano())
	}
	for ; ; left -= pollInterval {
		if ready, err := k.pollOnce(fds); ready > 0 || err != nil || left <= 0 {
			return ready, err
		}
		k.block(func() { time.Sleep(min(left, pollInterval)) })
	}
}

func (k *Kernel) pollOnce(fds []unix.PollFd) (ready int, err error) {
	for err = unix.EINTR; err == unix.EINTR; {
		_, err = unix.Poll(fds, 0)
	}
	for i, p := range fds {
		if k.IsRouteSocket(int(p.Fd)) {
			fds[i].Revents = p.Events & unix.POLLOUT
		}
		if fds[i].Revents != 0 {
			ready++
		}
	}
	return ready, err
}
