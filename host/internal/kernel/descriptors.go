//go:build linux && amd64

package kernel

import (
	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
)

// Hosts and incarnations use different ranges of descriptors, so that a file in a package-level variable can't
// become one of their own. The ranges repeat after these numbers.
const nodeRanges, incarnationRanges = 1023, 16

func (k *Kernel) firstDescriptor() int {
	return process.FirstFile + (k.config.Node%nodeRanges*incarnationRanges+int(k.config.Incarnation%incarnationRanges))*maxHandles
}

func (k *Kernel) newDescriptor(h *handle) (int, error) {
	if len(k.handles) == maxHandles {
		return 0, unix.EMFILE
	}
	for {
		k.opened++
		if fd := k.firstDescriptor() + k.opened%maxHandles; k.handles[fd] == nil {
			k.attach(fd, h)
			return fd, nil
		}
	}
}

func (k *Kernel) attach(fd int, h *handle) {
	k.handles[fd] = h
	h.handles++
	h.descriptors++
}

func (k *Kernel) detach(fd int) {
	if h := k.handles[fd]; h != nil {
		delete(k.handles, fd)
		h.handles--
		h.descriptors--
		k.releaseLocks(h)
	}
}

func (k *Kernel) close(_ *handle, r request) (int, error) {
	k.detach(r.int(0))
	return 0, nil
}

func (k *Kernel) dup(h *handle, _ request) (int, error) { return k.newDescriptor(h) }

// dupTo answers dup2 and dup3.
func (k *Kernel) dupTo(r request) (int, error) {
	from, to := r.int(0), r.int(1)
	switch h := k.handles[from]; {
	case r.trap == unix.SYS_DUP3 && (from == to || r.int(2)&^unix.O_CLOEXEC != 0):
		return 0, unix.EINVAL
	case from < 0, to < 0, h == nil && from >= process.FirstFile:
		return 0, unix.EBADF
	case h == nil:
		return k.pass(r)
	case to < k.firstDescriptor(), to >= k.firstDescriptor()+maxHandles:
		k.Refused(r.name() + " of a private file to a real descriptor")
		return 0, unix.EBADF
	case from != to:
		k.detach(to)
		k.attach(to, h)
	}
	return to, nil
}
