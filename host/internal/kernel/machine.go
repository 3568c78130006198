//go:build linux && amd64

package kernel

import (
	"math/rand/v2"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
)

// These calls describe a simulated machine, since the real one would make runs differ.

// fill stores the result of a call.
func fill[T any](at unsafe.Pointer, value T) (int, error) {
	if at == nil {
		return 0, unix.EFAULT
	}
	*(*T)(at) = value
	return 0, nil
}

func sysinfo(_ *Kernel, r request) (int, error) {
	const memory = 8 << 30
	uptime := int64(time.Since(started) / time.Second)
	return fill(r.pointers[0], unix.Sysinfo_t{Uptime: uptime, Totalram: memory, Freeram: memory, Procs: 1, Unit: 1})
}

func rusage(_ *Kernel, r request) (int, error) { return fill(r.pointers[1], unix.Rusage{}) }

func affinity(_ *Kernel, r request) (int, error) {
	const size = 8
	if r.words[1] < size {
		return 0, unix.EINVAL
	}
	_, err := fill(r.pointers[2], uint64(1)<<runtime.NumCPU()-1)
	return size, err
}

func uname(k *Kernel, r request) (int, error) {
	var u unix.Utsname
	copy(u.Sysname[:], "Linux")
	copy(u.Nodename[:len(u.Nodename)-1], k.config.Name)
	copy(u.Release[:], "6.5.0") // the first with linear SYN time-outs
	copy(u.Machine[:], "x86_64")
	return fill(r.pointers[0], u)
}

// fillOptional stores a result that the caller may have declined.
func fillOptional[T any](at unsafe.Pointer, value T) {
	if at != nil {
		*(*T)(at) = value
	}
}

func getcpu(_ *Kernel, r request) (int, error) {
	fillOptional(r.pointers[0], uint32(0))
	fillOptional(r.pointers[1], uint32(0))
	return 0, nil
}

func getrandom(_ *Kernel, r request) (int, error) { return randomize(r.bytes(0)), nil }

// randomize fills p from the seed, as the overlay makes package rand do.
func randomize(p []byte) int {
	for i := range p {
		p[i] = byte(rand.Uint32())
	}
	return len(p)
}

// randomFile is the descriptor of /dev/random and /dev/urandom. It follows the ranges of all hosts and is never
// closed, because libraries keep the file in a package-level variable.
const randomFile = process.FirstFile + nodeRanges*incarnationRanges*maxHandles

func (k *Kernel) onRandomFile(r request) (int, error) {
	switch r.trap {
	case unix.SYS_READ, unix.SYS_PREAD64:
		return randomize(r.bytes(1)), nil
	case unix.SYS_WRITE:
		return len(r.bytes(1)), nil
	case unix.SYS_FSTAT:
		return fill(r.pointers[1], unix.Stat_t{Mode: unix.S_IFCHR | 0o666, Nlink: 1, Rdev: unix.Mkdev(1, 9), Blksize: pageSize})
	case unix.SYS_CLOSE, unix.SYS_LSEEK:
		return 0, nil
	case unix.SYS_DUP:
		return randomFile, nil
	case unix.SYS_FCNTL:
		if r.int(1) == unix.F_DUPFD || r.int(1) == unix.F_DUPFD_CLOEXEC {
			return randomFile, nil
		}
		return 0, nil
	}
	k.Refused(r.name() + " on a random device")
	return 0, unix.EINVAL
}
