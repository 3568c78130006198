//go:build linux && amd64

package kernel

import (
	"fmt"
	"path"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Saved is the only disk of a process, on its way through execve. The files' data stays in their memfds.
type Saved struct {
	disk   *Disk
	memfd  int
	ranges int64
}

// Save lets the disk's descriptors survive execve. No kernel may be using the disk.
func (d *Disk) Save() *Saved {
	keepOpen := func(fd int) { must(unix.FcntlInt(uintptr(fd), unix.F_SETFD, 0)) }
	keepOpen(commonMemfd())
	for _, n := range d.inodes {
		if !n.isDir() && n.mapped {
			keepOpen(n.memfd)
		}
	}
	return &Saved{d, commonMemfd(), ranges.Load()}
}

// Restore must precede every other use of a disk in this process. It returns nil if s is nil.
func (s *Saved) Restore() *Disk {
	if s == nil {
		return nil
	}
	commonMemfd = func() int { return s.memfd }
	ranges.Store(s.ranges)
	return s.disk
}

// Install adds a durable file, with its directories, to a new disk. A relative name starts at DataDir.
func (d *Disk) Install(name string, data []byte) error {
	if !path.IsAbs(name) {
		name = path.Join(DataDir, name)
	}
	name = path.Clean(name)
	if !isPrivate(name) {
		return fmt.Errorf("it is outside the private directories %s", strings.Join(mounts, ", "))
	}
	n, err := d.install(name, unix.S_IFREG|0o600) // some daemons refuse a key that others can read
	if err != nil {
		return err
	}
	if err := d.resize(n, int64(len(data))); err != nil {
		return err
	}
	n.write(data, 0)
	n.endSync(n.beginSync(wholeFile))
	n.modified = time.Unix(0, 0)
	return nil
}

// install creates an inode and its missing directories, without the journal.
func (d *Disk) install(name string, mode uint32) (*inode, error) {
	e, err := d.lookup(name)
	if err == unix.ENOENT {
		if _, err := d.install(path.Dir(name), unix.S_IFDIR|0o755); err != nil {
			return nil, err
		}
		e, err = d.lookup(name)
	}
	switch {
	case err != nil:
		return nil, err
	case e.inode != nil:
		return nil, unix.EEXIST
	case len(d.inodes) >= maxInodes:
		return nil, unix.ENOSPC
	}
	n := d.newInode(mode)
	n.modified = time.Unix(0, 0)
	dirChange{e.dir, e.name, n}.apply()
	return n, nil
}
