//go:build linux && amd64

package kernel

import (
	"path"
	"slices"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

// pathCall describes a system call that takes a path.
type pathCall struct {
	skip        int  // arguments before the path and its directory
	at          bool // the descriptor of a directory precedes the path
	writes      func(request) bool
	refusesReal bool // a host with a private disk can't use it on other paths

	do func(*Kernel, entry, request) (int, error) // for a private path; nil if that is refused
}

func (c pathCall) exists() bool { return c.do != nil || c.writes != nil }

func always(request) bool { return true }
func never(request) bool  { return false }

func opensForWriting(r request) bool {
	return r.int(2)&(unix.O_ACCMODE|unix.O_CREAT|unix.O_TRUNC) != unix.O_RDONLY
}

// streams are the real files that every host may write.
var streams = []string{"/dev/null", "/dev/stdout", "/dev/stderr", "/dev/tty"}

// onPath passes a call to the private disk or to the real machine, or refuses it.
func (k *Kernel) onPath(c call, r request) (int, error) {
	dir, arg := unix.AT_FDCWD, c.onPath.skip
	if c.onPath.at {
		dir, arg = r.int(arg), arg+1
	}
	given := r.string(arg)
	if h := k.handles[dir]; h != nil && given == "" && r.allowsEmptyPath() {
		return c.onPath.do(k, entry{inode: h.inode}, r)
	}
	name, err := k.resolve(dir, given)
	switch {
	case err != nil:
		return 0, err
	case r.trap == unix.SYS_OPENAT && (name == "/dev/random" || name == "/dev/urandom"):
		return randomFile, nil
	case k.config.Disk != nil && isPrivate(name):
		return k.onPrivatePath(c, name, given, r)
	case k.config.Disk != nil && path.IsAbs(name): // the program's path may be relative to a private directory
		r.pointers[arg] = unsafe.Pointer(unsafe.StringData(name + "\x00"))
	}
	return k.onRealPath(c, name, r)
}

// allowsEmptyPath reports whether a call without a path applies to its descriptor.
func (r request) allowsEmptyPath() bool {
	switch r.trap {
	case unix.SYS_STATX:
		return r.int(2)&unix.AT_EMPTY_PATH != 0
	case unix.SYS_NEWFSTATAT, unix.SYS_FACCESSAT2, unix.SYS_FCHMODAT2:
		return r.int(3)&unix.AT_EMPTY_PATH != 0
	}
	return r.trap == unix.SYS_UTIMENSAT && r.pointers[1] == nil
}

func (k *Kernel) onRealPath(c call, name string, r request) (int, error) {
	opens := r.trap == unix.SYS_OPENAT
	writes := c.onPath.writes != nil && c.onPath.writes(r) && !(opens && slices.Contains(streams, name))
	readsMachine := opens && isWithin(name, "/sys")
	hidden := isWithin(name, "/proc") || k.config.Strict && readsMachine
	switch {
	case hidden && !writes && !describesNetwork(name):
		return 0, unix.ENOENT // without a note, since libraries routinely probe for limits and statistics, and do without them
	case isWithin(name, "/proc"):
		k.notePath("refused "+c.name, name, "/proc describes the real machine")
		return 0, unix.ENOENT
	case k.config.Disk != nil && (writes || c.onPath.refusesReal):
		k.notePath("refused "+c.name, name, `with disk = "private", hosts can use only `+DataDir+", "+homeDir+" and "+tempDir+" for that")
		return 0, unix.EROFS
	case c.onPath.refusesReal:
		return k.pass(r)
	case k.config.Strict && writes:
		k.notePath("refused "+c.name, name, strictAdvice+`; with disk = "private", each has its own files`)
		return 0, unix.EROFS
	case k.config.Strict && readsMachine:
		k.notePath("refused "+c.name, name, strictAdvice)
		return 0, unix.ENOENT
	case readsMachine:
		k.notePath("read the real machine", name, "the run may not be repeatable")
	}
	n, err := r.real()
	if writes && err == nil {
		k.notePath("wrote a real file", name, `with disk = "private", each host has its own files`)
	}
	return n, err
}

// describesNetwork reports whether a file lists interfaces, routes or neighbours, which a daemon may really need.
func describesNetwork(name string) bool {
	return isWithin(name, "/proc/net") || isWithin(name, "/sys/class/net")
}

// onPrivatePath takes a path both resolved and as the program gave it.
func (k *Kernel) onPrivatePath(c call, name, given string, r request) (int, error) {
	if k.UsesIdentity(); c.onPath.do == nil {
		k.Refused(c.name + " on a private disk")
		return 0, unix.ENOSYS
	}
	e, err := k.config.Disk.lookup(name)
	switch {
	case err != nil:
		return 0, err
	case !endsInSlash(given):
	case r.trap == unix.SYS_MKDIRAT, r.trap == unix.SYS_RENAMEAT, r.trap == unix.SYS_RENAMEAT2: // other errors come first
	case r.trap == unix.SYS_OPENAT && r.int(2)&unix.O_CREAT != 0:
		return 0, unix.EISDIR
	case e.inode != nil && !e.isDir():
		return 0, unix.ENOTDIR
	}
	return c.onPath.do(k, e, r)
}

func endsInSlash(name string) bool { return strings.HasSuffix(name, "/") }
func endsInDots(name string) bool  { return path.Base(name) == "." || path.Base(name) == ".." }

// resolve cleans a path. The result is absolute, unless the path is relative to a real directory.
func (k *Kernel) resolve(dir int, name string) (string, error) {
	base := "/"
	switch h := k.handles[dir]; {
	case len(name) >= unix.PathMax:
		return "", unix.ENAMETOOLONG
	case path.IsAbs(name):
	case k.config.Disk == nil, h == nil && dir != unix.AT_FDCWD:
		return name, nil
	case name == "", h != nil && h.isDir() && h.links == 0:
		return "", unix.ENOENT
	case h == nil:
		base = k.cwd
	case !h.isDir():
		return "", unix.ENOTDIR
	default:
		base = h.path()
	}
	return k.walk(base, name)
}

// IsPrivatePath reports whether a path of the program lies on its private disk.
func (k *Kernel) IsPrivatePath(name string) bool {
	if k.config.Disk == nil {
		return false
	}
	k.config.Disk.mu.Lock()
	defer k.config.Disk.mu.Unlock()
	name, err := k.resolve(unix.AT_FDCWD, name)
	return err != nil || isPrivate(name) // the disk reports the error when the path is used
}

// walk joins two paths. Unlike path.Join, it requires a directory before each "." and "..".
func (k *Kernel) walk(at, name string) (string, error) {
	for part := range strings.SplitSeq(name, "/") {
		if (part == "." || part == "..") && k.config.Disk != nil && isPrivate(at) {
			if _, err := k.config.Disk.lookup(at + "/."); err != nil {
				return "", err
			}
		}
		at = path.Join(at, part)
	}
	return at, nil
}

// target returns the entry for the second path of a rename or link.
func (k *Kernel) target(r request) (entry, error) {
	name, err := k.resolve(r.int(2), r.string(3))
	switch {
	case err != nil:
		return entry{}, err
	case !isPrivate(name):
		return entry{}, unix.EXDEV
	}
	return k.config.Disk.lookup(name)
}

func (e entry) isMount() bool {
	return e.inode != nil && e.isDir() && slices.Contains(mounts, e.path())
}

func (k *Kernel) open(e entry, r request) (int, error) {
	flags, d := r.int(2), k.config.Disk
	switch {
	case flags&unix.O_TMPFILE == unix.O_TMPFILE:
		k.Refused("O_TMPFILE on a private disk")
		return 0, unix.EOPNOTSUPP
	case e.inode == nil && flags&unix.O_CREAT == 0:
		return 0, unix.ENOENT
	case e.inode == nil:
		if err := d.create(&e, unix.S_IFREG|uint32(r.int(3))&0o777&^k.umask); err != nil {
			return 0, err
		}
	case flags&unix.O_CREAT != 0 && flags&unix.O_EXCL != 0:
		return 0, unix.EEXIST
	case e.isDir() && opensForWriting(r):
		return 0, unix.EISDIR
	case !e.isDir() && flags&unix.O_DIRECTORY != 0:
		return 0, unix.ENOTDIR
	case e.mode&unix.S_IFMT == unix.S_IFSOCK:
		return 0, unix.ENXIO
	case flags&unix.O_TRUNC != 0:
		if err := d.resize(e.inode, 0); err != nil {
			return 0, err
		}
	}
	return k.newDescriptor(&handle{inode: e.inode, flags: flags})
}

func (k *Kernel) mkdir(e entry, r request) (int, error) {
	if e.inode != nil {
		return 0, unix.EEXIST
	}
	return 0, k.config.Disk.create(&e, unix.S_IFDIR|uint32(r.int(2))&0o777&^k.umask)
}

// mknod creates only the file of a Unix listener.
func (k *Kernel) mknod(e entry, r request) (int, error) {
	switch {
	case r.int(2)&unix.S_IFMT != unix.S_IFSOCK:
		k.Refused("mknodat on a private disk")
		return 0, unix.ENOSYS
	case e.inode != nil:
		return 0, unix.EEXIST
	}
	return 0, k.config.Disk.create(&e, unix.S_IFSOCK|uint32(r.int(2))&0o777&^k.umask)
}

// removable returns why an entry can't be removed or replaced, by a call that expects a directory or a file.
func (e entry) removable(dir bool) error {
	switch {
	case e.inode == nil:
		return unix.ENOENT
	case e.isDir() && !dir:
		return unix.EISDIR
	case !e.isDir() && dir:
		return unix.ENOTDIR
	case e.isMount():
		return unix.EBUSY
	case len(e.children) > 0:
		return unix.ENOTEMPTY
	}
	return nil
}

func (k *Kernel) unlink(e entry, r request) (int, error) {
	dir := r.int(2)&unix.AT_REMOVEDIR != 0
	if dir && path.Base(r.string(1)) == "." {
		return 0, unix.EINVAL
	}
	if err := e.removable(dir); err != nil {
		return 0, err
	}
	k.config.Disk.change(dirChange{e.dir, e.name, nil})
	return 0, nil
}

func (k *Kernel) rename(from entry, r request) (int, error) {
	flags := 0
	if r.trap == unix.SYS_RENAMEAT2 {
		flags = r.int(4)
	}
	to, err := k.target(r)
	switch {
	case err != nil:
		return 0, err
	case flags&^unix.RENAME_NOREPLACE != 0:
		k.Refused("a flag of rename other than RENAME_NOREPLACE")
		return 0, unix.EINVAL
	case endsInDots(r.string(1)), endsInDots(r.string(3)) && flags == 0:
		return 0, unix.EBUSY
	case from.inode == nil && !endsInDots(r.string(3)):
		return 0, unix.ENOENT
	case to.inode != nil && flags != 0:
		return 0, unix.EEXIST
	case !from.isDir() && (endsInSlash(r.string(1)) || endsInSlash(r.string(3))):
		return 0, unix.ENOTDIR
	case to.inode == from.inode:
		return 0, nil
	case from.isMount():
		return 0, unix.EBUSY
	case from.isDir() && isWithin(to.dir.path(), from.path()):
		return 0, unix.EINVAL
	case to.inode != nil && to.isDir() && isWithin(from.dir.path(), to.path()):
		return 0, unix.ENOTEMPTY
	case to.inode != nil:
		if err := to.removable(from.isDir()); err != nil {
			return 0, err
		}
	}
	if from.isDir() && isWithin(k.cwd, from.path()) {
		k.cwd = path.Join(to.dir.path(), to.name, strings.TrimPrefix(k.cwd, from.path()))
	}
	k.config.Disk.change(dirChange{to.dir, to.name, from.inode}, dirChange{from.dir, from.name, nil})
	return 0, nil
}

func (k *Kernel) link(from entry, r request) (int, error) {
	to, err := k.target(r)
	switch {
	case from.inode == nil:
		return 0, unix.ENOENT
	case err != nil:
		return 0, err
	case to.inode != nil:
		return 0, unix.EEXIST
	case endsInSlash(r.string(3)):
		return 0, unix.ENOENT
	case from.isDir():
		return 0, unix.EPERM
	}
	k.config.Disk.change(dirChange{to.dir, to.name, from.inode})
	return 0, nil
}

func (k *Kernel) getcwd(r request) (int, error) {
	if len(r.bytes(0)) <= len(k.cwd) {
		return 0, unix.ERANGE
	}
	return copy(r.bytes(0), k.cwd+"\x00"), nil
}
