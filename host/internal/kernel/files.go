//go:build linux && amd64

package kernel

import (
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const maxHandles = 1 << 14

// files is what a program has open.
type files struct {
	exited   bool
	cwd      string
	handles  map[int]*handle // by descriptor
	opened   int             // handles so far
	mappings map[uintptr]mapping
	umask    uint32
	locks    map[*inode][]lock
	unlocked chan struct{} // closed when a lock is released; nil while nobody waits for that

	sockets sync.Map // by descriptor; a host without a disk has no mutex
}

func (f *files) init() {
	*f = files{cwd: DataDir, umask: 0o022, locks: map[*inode][]lock{}, handles: map[int]*handle{}, mappings: map[uintptr]mapping{}}
}

// handle is an open file or directory.
type handle struct {
	*inode
	syncFailed bool // its next sync reports that

	flags  int
	offset int64
	unread []string // the rest of a directory's listing

	descriptors int // that refer to it
}

func (h *handle) readable() bool { return h.flags&unix.O_ACCMODE != unix.O_WRONLY }
func (h *handle) writable() bool { return h.flags&unix.O_ACCMODE != unix.O_RDONLY }

// misaligned reports whether direct I/O rejects a range. The buffer's address isn't checked, since it varies.
func (h *handle) misaligned(offset int64, length int) bool {
	return h.flags&unix.O_DIRECT != 0 && (offset|int64(length))%sectorSize != 0
}

// Exit closes the program's files and removes its mappings. Its goroutines must have ended.
func (k *Kernel) Exit() {
	d := k.config.Disk
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for address, m := range k.mappings {
		must(request{trap: unix.SYS_MUNMAP, words: [6]uintptr{address, m.length}}.real())
	}
	for _, n := range d.inodes {
		if n.handles = 0; !n.isDir() {
			n.writers = 0
		}
	}
	k.files.init()
	k.exited = true
}

func (k *Kernel) read(h *handle, r request) (int, error) {
	n, err := k.readAt(h, r.bytes(1), h.offset)
	h.offset += int64(n)
	return n, err
}

func (k *Kernel) pread(h *handle, r request) (int, error) { return k.readAt(h, r.bytes(1), r.int64(3)) }

func (h *handle) readAt(p []byte, offset int64) (int, error) {
	switch {
	case offset < 0:
		return 0, unix.EINVAL
	case !h.readable():
		return 0, unix.EBADF
	case h.isDir():
		return 0, unix.EISDIR
	case offset >= h.size, len(p) == 0:
		return 0, nil
	case h.misaligned(offset, len(p)):
		return 0, unix.EINVAL
	}
	return h.content.read(p, offset), nil
}

func (k *Kernel) write(h *handle, r request) (int, error) {
	n, end, err := k.writeAt(h, r.bytes(1), h.offset)
	if err != nil {
		return 0, err
	}
	h.offset = end
	return k.finishWrite(h, n)
}

func (k *Kernel) pwrite(h *handle, r request) (int, error) {
	n, _, err := k.writeAt(h, r.bytes(1), r.int64(3))
	if err != nil {
		return 0, err
	}
	return k.finishWrite(h, n)
}

// writeAt returns the number of bytes written, and the offset that follows them.
func (k *Kernel) writeAt(h *handle, p []byte, offset int64) (n int, end int64, err error) {
	switch {
	case offset < 0:
		return 0, 0, unix.EINVAL
	case !h.writable():
		return 0, 0, unix.EBADF
	case len(p) == 0:
		return 0, offset, nil
	case h.flags&unix.O_APPEND != 0:
		offset = h.size
	}
	if h.misaligned(offset, len(p)) {
		return 0, 0, unix.EINVAL
	}
	if p, err = k.limitWrite(h, p, offset); err != nil {
		return 0, 0, err
	}
	if err := k.extend(h, offset, int64(len(p))); err != nil {
		return 0, 0, err
	}
	h.content.write(p, offset)
	h.modified = time.Now()
	return len(p), offset + int64(len(p)), nil
}

// extend makes a file long enough for a range.
func (k *Kernel) extend(h *handle, offset, length int64) error {
	switch {
	case offset > maxBytes || length > maxBytes: // the sum could overflow
		return unix.ENOSPC
	case offset+length > h.size:
		return k.config.Disk.allocate(h.inode, offset+length)
	}
	return nil
}

func (k *Kernel) ftruncate(h *handle, r request) (int, error) {
	if !h.writable() {
		return 0, unix.EINVAL
	}
	return 0, truncate(k, h.inode, r)
}

func (k *Kernel) fallocate(h *handle, r request) (int, error) {
	offset, length := r.int64(2), r.int64(3)
	mode, keepSize := r.int(1)&^unix.FALLOC_FL_KEEP_SIZE, r.int(1)&unix.FALLOC_FL_KEEP_SIZE != 0
	switch {
	case offset < 0 || length <= 0:
		return 0, unix.EINVAL
	case mode == unix.FALLOC_FL_PUNCH_HOLE && !keepSize:
		return 0, unix.EOPNOTSUPP
	case !h.writable():
		return 0, unix.EBADF
	case mode != 0 && mode != unix.FALLOC_FL_PUNCH_HOLE && mode != unix.FALLOC_FL_ZERO_RANGE:
		k.Refused(fmt.Sprintf("mode %#x of fallocate", mode))
		return 0, unix.EOPNOTSUPP
	}
	end := offset + min(length, h.size-offset) // of the bytes that exist already
	if !keepSize {
		if err := k.extend(h, offset, length); err != nil {
			return 0, err
		}
	}
	if mode != 0 && offset < end {
		h.content.write(make([]byte, end-offset), offset)
		h.modified = time.Now()
	}
	if mode != unix.FALLOC_FL_PUNCH_HOLE {
		h.preallocate(offset + length)
	}
	return 0, nil
}

func (k *Kernel) seek(h *handle, r request) (int, error) {
	offset := r.int64(1)
	switch whence := r.int(2); {
	case whence == io.SeekCurrent:
		offset += h.offset
	case whence == io.SeekEnd && !h.isDir():
		offset += h.size
	case (whence == unix.SEEK_DATA || whence == unix.SEEK_HOLE) && !h.isDir():
		if offset < 0 || offset >= h.size {
			return 0, unix.ENXIO
		}
		if whence == unix.SEEK_HOLE { // a file system need not report holes
			offset = h.size
		}
	case whence != io.SeekStart:
		return 0, unix.EINVAL
	}
	if offset < 0 {
		return 0, unix.EINVAL
	}
	h.offset = offset
	return int(offset), nil
}

// readDir lists a directory in the order of the names.
func (k *Kernel) readDir(h *handle, r request) (int, error) {
	const headerSize = 19 // of struct linux_dirent64
	if !h.isDir() {
		return 0, unix.ENOTDIR
	}
	if h.links == 0 {
		return 0, unix.ENOENT
	}
	if h.offset == 0 {
		h.unread = slices.Sorted(maps.Keys(h.children))
	}
	buf, n := r.bytes(1), 0
	for ; len(h.unread) > 0; h.unread, h.offset = h.unread[1:], h.offset+1 {
		name, child := h.unread[0], h.children[h.unread[0]]
		size := (headerSize + len(name) + 1 + 7) &^ 7
		switch {
		case child == nil: // removed since the listing began
			continue
		case size > len(buf):
			return 0, unix.EINVAL
		case n+size > len(buf):
			return n, nil
		}
		record := buf[n : n+size]
		clear(record)
		binary.NativeEndian.PutUint64(record, child.number)
		binary.NativeEndian.PutUint64(record[8:], uint64(h.offset+1))
		binary.NativeEndian.PutUint16(record[16:], uint16(size))
		record[18] = byte(child.mode >> 12) // the file's type, as DT_DIR or DT_REG
		copy(record[headerSize:], name)
		n += size
	}
	return n, nil
}

// fcntl reads its third argument as a pointer only for the commands that take one.
func (k *Kernel) fcntl(h *handle, r request) (int, error) {
	const changeable = unix.O_APPEND | unix.O_NONBLOCK | unix.O_DIRECT | unix.O_NOATIME
	switch command := r.int(1); command {
	case unix.F_GETFL:
		return h.flags &^ (unix.O_CREAT | unix.O_EXCL | unix.O_TRUNC | unix.O_CLOEXEC), nil
	case unix.F_SETFL:
		h.flags = h.flags&^changeable | r.int(2)&changeable
	case unix.F_GETFD:
		return unix.FD_CLOEXEC, nil
	case unix.F_SETFD:
	case unix.F_DUPFD, unix.F_DUPFD_CLOEXEC:
		return k.newDescriptor(h)
	case unix.F_GETLK, unix.F_SETLK, unix.F_SETLKW:
		return 0, k.lockRange(h, nil, r)
	case unix.F_OFD_GETLK, unix.F_OFD_SETLK, unix.F_OFD_SETLKW:
		return 0, k.lockRange(h, h, r)
	default:
		k.Refused(fmt.Sprintf("command %d of fcntl on a private file", command))
		return 0, unix.EINVAL
	}
	return 0, nil
}
