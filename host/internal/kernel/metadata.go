//go:build linux && amd64

package kernel

import (
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// inodeCall is a system call that needs only the inode, whether a path or a descriptor names it.
type inodeCall func(*Kernel, *inode, request) error

func existing(do inodeCall) func(*Kernel, entry, request) (int, error) {
	return func(k *Kernel, e entry, r request) (int, error) {
		if e.inode == nil {
			return 0, unix.ENOENT
		}
		return 0, do(k, e.inode, r)
	}
}

func onInode(do inodeCall) func(*Kernel, *handle, request) (int, error) {
	return func(k *Kernel, h *handle, r request) (int, error) { return 0, do(k, h.inode, r) }
}

func succeed(*Kernel, *inode, request) error      { return nil }
func readlink(*Kernel, *inode, request) error     { return unix.EINVAL } // no file is a symbolic link
func noAttribute(*Kernel, *inode, request) error  { return unix.ENODATA }
func notATerminal(*Kernel, *inode, request) error { return unix.ENOTTY }

func stat(k *Kernel, n *inode, r request) error   { return k.describe(n, r.pointers[1]) }
func statAt(k *Kernel, n *inode, r request) error { return k.describe(n, r.pointers[2]) }

func (k *Kernel) describe(n *inode, stat unsafe.Pointer) error {
	size, t := int64(pageSize), unix.NsecToTimespec(n.modified.UnixNano())
	if !n.isDir() {
		size = n.size
	}
	*(*unix.Stat_t)(stat) = unix.Stat_t{
		Dev: k.config.Device, Ino: n.number, Nlink: uint64(n.links), Mode: n.mode,
		Size: size, Blksize: pageSize, Blocks: (size + sectorSize - 1) / sectorSize, Atim: t, Mtim: t, Ctim: t,
	}
	return nil
}

func statx(k *Kernel, n *inode, r request) error {
	var s unix.Stat_t
	if err := k.describe(n, unsafe.Pointer(&s)); err != nil {
		return err
	}
	t := unix.StatxTimestamp{Sec: s.Mtim.Sec, Nsec: uint32(s.Mtim.Nsec)}
	_, err := fill(r.pointers[4], unix.Statx_t{
		Mask: unix.STATX_BASIC_STATS, Dev_major: unix.Major(s.Dev), Dev_minor: unix.Minor(s.Dev), Ino: s.Ino,
		Nlink: uint32(s.Nlink), Mode: uint16(s.Mode), Size: uint64(s.Size), Blksize: pageSize, Blocks: uint64(s.Blocks),
		Atime: t, Mtime: t, Ctime: t,
	})
	return err
}

func statfs(k *Kernel, _ *inode, r request) error {
	d := k.config.Disk
	free := uint64(max(maxBytes-d.bytes, 0) / pageSize)
	*(*unix.Statfs_t)(r.pointers[1]) = unix.Statfs_t{
		Type: unix.EXT4_SUPER_MAGIC, Bsize: pageSize, Frsize: pageSize, Blocks: maxBytes / pageSize, Bfree: free, Bavail: free,
		Files: maxInodes, Ffree: uint64(maxInodes - len(d.inodes)), Namelen: unix.NAME_MAX,
	}
	return nil
}

func chdir(k *Kernel, n *inode, _ request) error {
	if !n.isDir() {
		return unix.ENOTDIR
	}
	k.cwd = n.path()
	return nil
}

func truncate(k *Kernel, n *inode, r request) error {
	switch {
	case n.isDir():
		return unix.EISDIR
	case r.int64(1) < 0:
		return unix.EINVAL
	}
	return k.config.Disk.resize(n, r.int64(1))
}

func chmod(_ *Kernel, n *inode, r request) error  { return n.setPermissions(r.int(2)) }
func fchmod(_ *Kernel, n *inode, r request) error { return n.setPermissions(r.int(1)) }

func (n *inode) setPermissions(mode int) error {
	n.mode = n.mode&unix.S_IFMT | uint32(mode)&^unix.S_IFMT
	return nil
}

// setTimes keeps only the modification time.
func setTimes(_ *Kernel, n *inode, r request) error {
	switch times := (*[2]unix.Timespec)(r.pointers[2]); {
	case times == nil, times[1].Nsec == unix.UTIME_NOW:
		n.modified = time.Now()
	case times[1].Nsec != unix.UTIME_OMIT:
		n.modified = time.Unix(times[1].Unix())
	}
	return nil
}
