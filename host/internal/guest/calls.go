//go:build linux && amd64

package guest

import (
	"path"
	"unsafe"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
	"meshsim/scenarios/hosting/wire"
)

func init() {
	for _, trap := range []uintptr{unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_CLOSE} {
		process.Intercept(trap, true, nil) // also on real descriptors
	}
	process.Intercept(unix.SYS_RT_SIGACTION, true, []int{1})
}

// Syscall answers the calls in which a command differs from a function host. The pointers must not be stored on the heap.
func (g *guest) Syscall(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (n uintptr, errno unix.Errno) {
	const sigIgn = 1 // a handler; SIG_DFL is 0
	first := int(int32(words[0]))
	isReal, isSelf := first < process.FirstFile, first == g.Getpid()
	switch {
	case trap == unix.SYS_WRITE && isReal:
		n, errno = g.write(first, append([]byte(nil), unsafe.Slice((*byte)(pointers[1]), words[2])...))
	case trap == unix.SYS_WRITEV && isReal:
		var data []byte
		for _, v := range unsafe.Slice((*unix.Iovec)(pointers[1]), words[2]) {
			data = append(data, unsafe.Slice(v.Base, v.Len)...)
		}
		n, errno = g.write(first, data)
	case trap == unix.SYS_CLOSE && isReal:
		errno = closeReal(first)
	case trap == unix.SYS_OPENAT && path.Clean(unix.BytePtrToString((*byte)(pointers[1]))) == "/dev/tty":
		errno = unix.ENXIO // a daemon has no terminal
	case trap == unix.SYS_KILL && (isSelf || first == 0 || first == -g.Getpid()), trap == unix.SYS_TKILL && isSelf:
		errno = g.signalSelf(words[1])
	case trap == unix.SYS_TGKILL && isSelf:
		errno = g.signalSelf(words[2])
	case trap == unix.SYS_RT_SIGACTION && isCatchable(first) && words[2] == 0 &&
		pointers[1] != nil && *(*uintptr)(pointers[1]) <= sigIgn:
		g.set(first, nil, *(*uintptr)(pointers[1]) == sigIgn)
	default:
		return g.Kernel.Syscall(trap, words, pointers)
	}
	if errno != 0 {
		n = ^uintptr(0)
	}
	return n, errno
}

// closeReal keeps the descriptors that later incarnations need.
func closeReal(fd int) unix.Errno {
	if fd >= 0 && fd <= wire.ActionDescriptor {
		return 0
	}
	process.SetIntercepting(false)
	defer process.SetIntercepting(true)
	errno, _ := unix.Close(fd).(unix.Errno)
	return errno
}
