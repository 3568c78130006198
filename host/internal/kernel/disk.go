//go:build linux && amd64

package kernel

import (
	"math/rand/v2"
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

	// journal has the changes to directories since the last sync. Each entry is atomic.
	journal [][]dirChange
	entries int // of the journal so far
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
	for i, c := range changes {
		changes[i], c.dir.modified = c.apply(), time.Now()
	}
	d.entries++
	if d.journal = append(d.journal, changes); len(d.journal) > maxJournal {
		d.commit()
	}
}

// resize truncates a file, or extends it with zeros.
func (d *Disk) resize(n *inode, size int64) error {
	if size-n.size > maxBytes-d.bytes {
		if d.commit(); size-n.size > maxBytes-d.bytes {
			return unix.ENOSPC
		}
	}
	d.bytes += size - n.size
	n.truncate(size)
	n.modified = time.Now()
	return nil
}

// commitFirst makes the first n entries that the journal has ever had durable.
func (d *Disk) commitFirst(n int) {
	switch later := d.entries - n; {
	case later >= len(d.journal): // they already are
	case later == 0:
		d.commit()
	default: // no inode is freed, since undoing a later entry may bring it back
		d.journal = d.journal[len(d.journal)-later:]
	}
}

// commit makes all changes to directories durable, and frees the inodes that are no longer in use.
func (d *Disk) commit() {
	d.journal = nil
	d.inodes = slices.DeleteFunc(d.inodes, func(n *inode) bool {
		unused := n.links == 0 && n.handles == 0
		if unused && !n.isDir() {
			d.bytes -= n.size
			n.close()
		}
		return unused
	})
}

// LosePower discards some of the changes that were not synced. The seed decides which. No kernel may
// be using the disk.
func (d *Disk) LosePower(seed uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	random := rand.New(rand.NewPCG(seed, 0))
	kept := []int{0, len(d.journal), random.IntN(len(d.journal) + 1)}[random.IntN(3)]
	for _, undo := range slices.Backward(d.journal[kept:]) {
		for _, c := range slices.Backward(undo) {
			c.apply()
		}
	}
	d.commit()
	for _, n := range d.inodes {
		if !n.isDir() {
			d.bytes -= n.size
			n.losePower(random)
			d.bytes += n.size
		}
	}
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
