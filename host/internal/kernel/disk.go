//go:build linux && amd64

package kernel

import (
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	maxBytes  = 1 << 30
	maxInodes = 16384

	// maxJournal bounds the changes that wait for a sync. A real journal is committed when it is full, too.
	maxJournal = 4096
)

// Disk is a host's private file system. It outlives the host's crashes.
type Disk struct {
	mu      sync.Mutex // also guards the files of each Kernel
	root    *inode
	inodes  []*inode // in the order of their creation
	created uint64   // inodes so far
	bytes   int64    // the sum of all files' sizes

	now       time.Duration  // since the start of the run
	journal   []journalEntry // the changes to directories that are not yet durable
	changes   int            // of names and sizes so far
	committed int            // the number of the last of those that is known to be durable
	syncs     []*pendingSync
}

// stamp identifies a change of a name or a size. It is zero if there was none.
type stamp struct {
	number int
	at     time.Duration
}

func (d *Disk) newStamp() stamp {
	d.changes++
	return stamp{d.changes, d.now}
}

// journalEntry is an atomic change to directories.
type journalEntry struct {
	stamp
	done, undo []dirChange
}

// inode is a file or a directory.
type inode struct {
	number   uint64
	mode     uint32
	modified time.Time
	links    int
	handles  int

	*content // nil for a directory

	children map[string]*inode
	parent   *inode // of a directory, which has only one name
	name     string
}

func (n *inode) isDir() bool { return n.content == nil }

// path returns the absolute path of a directory.
func (n *inode) path() string {
	if n.parent == nil {
		return "/"
	}
	return path.Join(n.parent.path(), n.name)
}

// dirChange makes a name in a directory refer to an inode, or to none.
type dirChange struct {
	dir  *inode
	name string
	to   *inode
}

// apply makes the change, and returns the one that reverses it.
func (c dirChange) apply() dirChange {
	old := c.dir.children[c.name]
	if old != nil {
		old.links--
		delete(c.dir.children, c.name)
	}
	if c.to != nil {
		c.to.links++
		c.dir.children[c.name], c.to.parent, c.to.name = c.to, c.dir, c.name
	}
	return dirChange{c.dir, c.name, old}
}

var mounts = []string{DataDir, homeDir, tempDir}

// isPrivate reports whether a clean, absolute path lies on a private disk.
func isPrivate(name string) bool {
	return slices.ContainsFunc(mounts, func(mount string) bool { return isWithin(name, mount) })
}

func isWithin(name, dir string) bool { return name == dir || strings.HasPrefix(name, dir+"/") }

// NewDisk returns a disk with empty private directories. The caller must close it.
func NewDisk() (*Disk, error) {
	d := &Disk{root: &inode{children: map[string]*inode{}}}
	for _, mount := range mounts {
		dir := d.root
		for name := range strings.SplitSeq(mount[1:], "/") {
			child := d.newInode(unix.S_IFDIR | 0o755)
			child.modified = time.Unix(0, 0)
			dirChange{dir, name, child}.apply()
			dir = child
		}
	}
	return d, nil
}

func (d *Disk) newInode(mode uint32) *inode {
	d.created++
	n := &inode{number: d.created, mode: mode}
	if mode&unix.S_IFMT == unix.S_IFDIR {
		n.children = map[string]*inode{}
	} else {
		n.content = newContent()
	}
	d.inodes = append(d.inodes, n)
	return n
}

// entry is a name in a directory.
type entry struct {
	dir    *inode
	name   string
	*inode // nil if the name doesn't exist
}

// lookup returns the entry for a private path, whose directory must exist.
func (d *Disk) lookup(name string) (entry, error) {
	e := entry{inode: d.root}
	for part := range strings.SplitSeq(name[1:], "/") {
		switch {
		case e.inode == nil:
			return e, unix.ENOENT
		case !e.isDir():
			return e, unix.ENOTDIR
		case len(part) > unix.NAME_MAX:
			return e, unix.ENAMETOOLONG
		}
		e = entry{e.inode, part, e.children[part]}
	}
	return e, nil
}

// create gives an entry that doesn't exist a new inode.
func (d *Disk) create(e *entry, mode uint32) error {
	if len(d.inodes) >= maxInodes {
		if d.commit(); len(d.inodes) >= maxInodes {
			return unix.ENOSPC
		}
	}
	e.inode = d.newInode(mode)
	e.modified = time.Now()
	d.change(dirChange{e.dir, e.name, e.inode})
	return nil
}

// change makes changes that survive a power failure together or not at all.
func (d *Disk) change(changes ...dirChange) {
	e := journalEntry{stamp: d.newStamp(), done: changes}
	for _, c := range changes {
		e.undo, c.dir.modified = append(e.undo, c.apply()), time.Now()
	}
	if replaces := len(changes) == 2 && e.undo[0].to != nil && changes[1].to == nil; replaces && !changes[0].to.isDir() {
		changes[0].to.flush(e.stamp)
	}
	d.journal = append(d.journal, e)
	if len(d.journal) > maxJournal {
		d.commit()
	}
}

// resize truncates a file, or extends it with zeros.
func (d *Disk) resize(n *inode, size int64) error {
	if err := d.allocate(n, size); err != nil {
		return err
	}
	n.declareSize()
	return nil
}

// allocate is resize for a write.
func (d *Disk) allocate(n *inode, size int64) error {
	if size-n.size > maxBytes-d.bytes {
		if d.commit(); size-n.size > maxBytes-d.bytes {
			return unix.ENOSPC
		}
	}
	d.bytes += size - n.size
	n.truncate(size, d.newStamp())
	n.modified = time.Now()
	return nil
}

// commitThrough makes the journal durable up to the change with a number.
func (d *Disk) commitThrough(number int) {
	for len(d.journal) > 0 && d.journal[0].number <= number {
		if len(d.journal) == 1 { // until then no inode is freed, since undoing a later entry may bring it back
			d.commit()
			return
		}
		d.committed, d.journal = max(d.committed, d.journal[0].number), d.journal[1:]
	}
}

// commit makes all changes to directories durable, and frees the inodes that are no longer in use.
func (d *Disk) commit() {
	if len(d.journal) > 0 {
		d.committed, d.journal = max(d.committed, d.journal[len(d.journal)-1].number), nil
	}
	d.inodes = slices.DeleteFunc(d.inodes, func(n *inode) bool {
		unused := n.links == 0 && n.handles == 0
		if unused && !n.isDir() {
			d.bytes -= n.size
			n.close()
		}
		return unused
	})
}

// Close frees the disk's memory. No kernel may be using the disk.
func (d *Disk) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, n := range d.inodes {
		if !n.isDir() {
			n.close()
		}
	}
	d.inodes = nil
}
