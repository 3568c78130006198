//go:build linux && amd64

package kernel

import (
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
)

// request holds the arguments of a system call. Its pointers may point into the caller's stack, so
// neither they nor slices made from them may be stored on the heap.
type request struct {
	trap     uintptr
	words    [6]uintptr
	pointers [6]unsafe.Pointer
}

func (r request) int(i int) int       { return int(int32(r.words[i])) }
func (r request) int64(i int) int64   { return int64(r.words[i]) }
func (r request) string(i int) string { return unix.BytePtrToString((*byte)(r.pointers[i])) }

// bytes returns a buffer whose length is the next argument.
func (r request) bytes(i int) []byte { return unsafe.Slice((*byte)(r.pointers[i]), r.words[i+1]) }

// real makes the system call. The stack must not move once the pointers have become numbers, so no other call
// comes between.
func (r request) real() (int, error) {
	w, p := &r.words, &r.pointers
	for i := range p {
		if p[i] != nil {
			w[i] = 0
		}
	}
	n, _, errno := syscall.Syscall6(r.trap,
		w[0]|uintptr(p[0]), w[1]|uintptr(p[1]), w[2]|uintptr(p[2]), w[3]|uintptr(p[3]), w[4]|uintptr(p[4]), w[5]|uintptr(p[5]))
	if runtime.KeepAlive(r.pointers); errno != 0 {
		return 0, errno
	}
	return int(n), nil
}

// Syscall answers a system call of the program.
func (k *Kernel) Syscall(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (uintptr, syscall.Errno) {
	process.SetIntercepting(false)
	defer process.SetIntercepting(true)
	if d := k.config.Disk; d != nil {
		d.mu.Lock()
		defer d.mu.Unlock()
	}
	n, err := k.perform(request{trap, words, pointers}.modern())
	if err != nil {
		return ^uintptr(0), err.(syscall.Errno)
	}
	return uintptr(n), 0
}

func (k *Kernel) dispatch(r request) (int, error) {
	c, fd := calls[r.trap], r.int(0)
	h := k.handles[fd]
	socket, isSocket := k.socketAt(fd)
	switch {
	case isSocket && r.words[0] == uintptr(fd): // and not the low half of a pointer
		return k.onSocket(socket, r)
	case c.always != nil:
		return c.always(k, r)
	case c.onPath.exists():
		return k.onPath(c, r)
	case c.onFile != nil && h != nil:
		return c.onFile(k, h, r)
	case fd == randomFile:
		return k.onRandomFile(r)
	case h != nil:
		k.Refused(r.name() + " on a private file")
		return 0, unix.ENOSYS
	case c.onFile != nil && (fd < 0 || fd >= process.FirstFile):
		return 0, unix.EBADF
	case c.changesReal && k.config.Disk != nil:
		k.Refused(c.name + ` on a real file, with disk = "private",`)
		return 0, unix.EROFS
	case c.class == harmless:
		return r.real()
	case c.class == refused && !c.changesReal:
		k.Refused(r.name())
		return 0, unix.ENOSYS
	}
	return k.pass(r)
}

// pass leaves a call to the real machine, unless the host is strict.
func (k *Kernel) pass(r request) (int, error) {
	if !k.Permits(r.name()) {
		return 0, unix.EPERM
	}
	return r.real()
}

// block lets the program's other goroutines run while wait blocks.
func (k *Kernel) block(wait func()) {
	d := k.config.Disk
	if d != nil {
		d.mu.Unlock()
	}
	process.SetIntercepting(true)
	wait()
	process.SetIntercepting(false)
	if d != nil {
		d.mu.Lock()
	}
}

// withDisk returns a handler that leaves the call to the real machine unless the host has a private disk.
func withDisk(handle func(*Kernel, request) (int, error)) func(*Kernel, request) (int, error) {
	return func(k *Kernel, r request) (int, error) {
		if k.config.Disk == nil {
			return r.real()
		}
		return handle(k, r)
	}
}

// declineCopy makes package os copy with read and write.
func declineCopy(*Kernel, request) (int, error) { return 0, unix.EXDEV }
