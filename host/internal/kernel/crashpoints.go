//go:build linux && amd64

package kernel

import (
	"time"

	"golang.org/x/sys/unix"
)

// perform dispatches a call, unless the host crashes just before it or a full disk refuses it.
func (k *Kernel) perform(r request) (int, error) {
	if k.config.Disk == nil || k.exited {
		return k.dispatch(r)
	}
	switch op, file := k.operation(r); {
	case op == "":
	case k.config.Faults.CrashesBefore(op, file):
		for !k.exited { // a goroutine that all hosts share outlives the crash, so it must not wait forever
			k.block(func() { time.Sleep(time.Millisecond) })
		}
		return 0, unix.EIO
	case (op == Create || k.allocates(r)) && k.suffers(Full, file):
		return 0, unix.ENOSPC
	}
	return k.dispatch(r)
}

// operation returns how a call changes the private disk, and the path of its file. op is "" for other calls.
func (k *Kernel) operation(r request) (op Operation, file func() string) {
	switch r.trap {
	case unix.SYS_WRITE, unix.SYS_PWRITE64, unix.SYS_WRITEV, unix.SYS_PWRITEV, unix.SYS_PWRITEV2:
		return k.descriptorOperation(Write, r.int(0))
	case unix.SYS_FSYNC, unix.SYS_FDATASYNC, unix.SYS_SYNCFS:
		return k.descriptorOperation(Sync, r.int(0))
	case unix.SYS_FTRUNCATE, unix.SYS_FALLOCATE:
		return k.descriptorOperation(Truncate, r.int(0))
	case unix.SYS_SYNC:
		return Sync, k.config.Disk.root.path
	case unix.SYS_MSYNC:
		if _, m := k.mappingAt(r.words[0]); m.inode != nil {
			return Sync, m.path
		}
	case unix.SYS_TRUNCATE:
		return k.pathOperation(Truncate, "", unix.AT_FDCWD, r.string(0))
	case unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2:
		return k.pathOperation(Rename, "", r.int(0), r.string(1))
	case unix.SYS_UNLINKAT:
		return k.pathOperation(Remove, "", r.int(0), r.string(1))
	case unix.SYS_MKDIRAT:
		return k.pathOperation("", Create, r.int(0), r.string(1))
	case unix.SYS_MKNODAT:
		if r.int(2)&unix.S_IFMT == unix.S_IFSOCK {
			return k.pathOperation("", Create, r.int(0), r.string(1))
		}
	case unix.SYS_LINKAT:
		return k.pathOperation("", Create, r.int(2), r.string(3))
	case unix.SYS_OPENAT:
		switch r.int(2) & (unix.O_CREAT | unix.O_TRUNC) {
		case unix.O_CREAT:
			return k.pathOperation("", Create, r.int(0), r.string(1))
		case unix.O_TRUNC:
			return k.pathOperation(Truncate, "", r.int(0), r.string(1))
		case unix.O_CREAT | unix.O_TRUNC:
			return k.pathOperation(Truncate, Create, r.int(0), r.string(1))
		}
	}
	return "", nil
}

func (k *Kernel) descriptorOperation(op Operation, fd int) (Operation, func() string) {
	if h := k.handles[fd]; h != nil {
		return op, h.path
	}
	return "", nil
}

// pathOperation chooses between two operations, depending on whether a private path exists.
func (k *Kernel) pathOperation(ifExists, ifMissing Operation, dir int, name string) (Operation, func() string) {
	name, err := k.resolve(dir, name)
	if err != nil || !isPrivate(name) {
		return "", nil
	}
	e, err := k.config.Disk.lookup(name)
	switch file := func() string { return name }; {
	case err != nil:
		return "", nil
	case e.inode == nil:
		return ifMissing, file
	default:
		return ifExists, file
	}
}
