//go:build linux && amd64

package kernel

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// vectors returns the buffers of a call such as readv.
func (r request) vectors() []unix.Iovec { return unsafe.Slice((*unix.Iovec)(r.pointers[1]), r.int(2)) }

// flatten returns a vectored call with one new buffer in place of its many, and whether it has an offset.
func (k *Kernel) flatten(r request) (flat request, positioned bool, err error) {
	const maxVectors = 1024
	hasFlags := r.trap == unix.SYS_PREADV2 || r.trap == unix.SYS_PWRITEV2
	switch {
	case r.words[2] > maxVectors:
		return r, false, unix.EINVAL
	case hasFlags && r.int(5)&^unix.RWF_HIPRI != 0:
		k.Refused("a flag of " + r.name())
		return r, false, unix.EOPNOTSUPP
	}
	var size uint64
	for _, v := range r.vectors() {
		size += v.Len
	}
	r.pointers[1], r.words[2] = unsafe.Pointer(unsafe.SliceData(make([]byte, size))), uintptr(size)
	return r, r.trap == unix.SYS_PREADV || r.trap == unix.SYS_PWRITEV || hasFlags && r.int64(3) != -1, nil
}

func (k *Kernel) readv(h *handle, r request) (n int, err error) {
	flat, positioned, err := k.flatten(r)
	switch {
	case err != nil:
		return 0, err
	case positioned:
		n, err = k.pread(h, flat)
	default:
		n, err = k.read(h, flat)
	}
	rest := flat.bytes(1)[:n]
	for _, v := range r.vectors() {
		rest = rest[copy(unsafe.Slice(v.Base, v.Len), rest):]
	}
	return n, err
}

func (k *Kernel) writev(h *handle, r request) (int, error) {
	flat, positioned, err := k.flatten(r)
	if err != nil {
		return 0, err
	}
	rest := flat.bytes(1)
	for _, v := range r.vectors() {
		rest = rest[copy(rest, unsafe.Slice(v.Base, v.Len)):]
	}
	if positioned {
		return k.pwrite(h, flat)
	}
	return k.write(h, flat)
}
