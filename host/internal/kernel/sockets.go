//go:build linux && amd64

package kernel

import (
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/sockets"
)

// Sockets from the call socket have the descriptors from firstSocket on.
const firstSocket, maxSockets = randomFile + 1, 1024

// openSocket is a UDP socket or a route socket.
type openSocket struct {
	nonblocking bool
	timeout     time.Duration       // of a blocking receive; 0 means none
	udp         *sockets.SyscallUDP // nil for a route socket
	groups      uint32              // of a route socket
}

// socket opens a UDP socket or a route socket, and refuses all others.
func (k *Kernel) socket(r request) (int, error) {
	family, kind, protocol := r.int(0), r.int(1)&^(unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC), r.int(2)
	isIP := family == unix.AF_INET || family == unix.AF_INET6
	isUDP := kind == unix.SOCK_DGRAM && (protocol == 0 || protocol == unix.IPPROTO_UDP)
	s := openSocket{nonblocking: r.int(1)&unix.SOCK_NONBLOCK != 0}
	switch {
	case isIP && isUDP:
		k.UsesIdentity()
		s.udp = k.config.Network.NewSyscallUDP(family == unix.AF_INET6, k.Refused, k.Ignored)
		s.udp.SetBlocking(!s.nonblocking, 0)
	case family != unix.AF_NETLINK || protocol != unix.NETLINK_ROUTE:
		return refuseSocket(k, r)
	}
	for fd := firstSocket; fd < firstSocket+maxSockets; fd++ {
		if _, taken := k.sockets.LoadOrStore(fd, s); !taken {
			return fd, nil
		}
	}
	return 0, unix.EMFILE
}

func (k *Kernel) socketAt(fd int) (s openSocket, ok bool) {
	if fd >= firstSocket && fd < firstSocket+maxSockets {
		stored, _ := k.sockets.Load(fd)
		s, ok = stored.(openSocket)
	}
	return s, ok
}

// PollableSocket returns the socket on which an os.File waits, or nil if the descriptor is not a socket.
func (k *Kernel) PollableSocket(fd int) any {
	switch s, ok := k.socketAt(fd); {
	case !ok:
		return nil
	case s.udp != nil:
		return s.udp
	}
	return k.config.Network.NewSilentSocket()
}

func (k *Kernel) onSocket(s openSocket, r request) (int, error) {
	isFcntl := r.trap == unix.SYS_FCNTL
	setsTimeout := r.trap == unix.SYS_SETSOCKOPT && r.int(1) == unix.SOL_SOCKET && r.int(2) == unix.SO_RCVTIMEO
	switch {
	case r.trap == unix.SYS_CLOSE:
		k.sockets.Delete(r.int(0))
		if s.udp != nil {
			return 0, s.udp.Close()
		}
		return 0, nil
	case setsTimeout && r.words[4] >= unsafe.Sizeof(unix.Timeval{}):
		s.timeout = time.Duration((*unix.Timeval)(r.pointers[3]).Nano())
	case isFcntl && r.int(1) == unix.F_GETFL && s.nonblocking:
		return unix.O_RDWR | unix.O_NONBLOCK, nil
	case isFcntl && r.int(1) == unix.F_GETFL:
		return unix.O_RDWR, nil
	case isFcntl && r.int(1) == unix.F_SETFL:
		s.nonblocking = r.int(2)&unix.O_NONBLOCK != 0
	case isFcntl && r.int(1) == unix.F_SETFD:
	case s.udp != nil:
		return k.onUDPSocket(s.udp, r)
	default:
		return k.onRouteSocket(s, r)
	}
	if s.udp != nil {
		s.udp.SetBlocking(!s.nonblocking, s.timeout)
	}
	k.sockets.Store(r.int(0), s)
	return 0, nil
}

func (k *Kernel) onUDPSocket(udp *sockets.SyscallUDP, r request) (n int, err error) {
	k.UsesIdentity()
	k.block(func() { n, err = udp.Syscall(r.trap, r.words, r.pointers) })
	if err == unix.ENOSYS {
		k.Refused(r.name() + " on a socket")
		return 0, unix.EOPNOTSUPP
	}
	return n, err
}
