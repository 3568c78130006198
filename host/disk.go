package host

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"meshsim/mesh"
)

const (
	maxDiskBytes = 32 << 20 // half of mesh.MaxStoreSize, which leaves room for the keys
	maxDiskFiles = 4096
	maxNameBytes = 255

	// syncTime lets a crash fall between a write and the end of its Sync. Without it, a program
	// that responds before it syncs could never be caught.
	syncTime = time.Millisecond

	// Durable state lives in the node's mesh.Store: a key for each name, whose value is an
	// inode number, and a key for each block of an inode.
	nameKeys  = "host.disk/name/"
	blockKeys = "host.disk/block/"
	blockSize = 4096
)

// Disk is a host's file system. Its methods follow the functions of package os, return errors
// of type *fs.PathError, and are safe for concurrent use.
//
// A crash keeps exactly the durable state, unless it has lose = "identity", which erases the disk:
//
//   - A file's content and size become durable when File.Sync of that file returns. Close and
//     WriteFile don't sync.
//   - Creations, renames and removals become durable together, when Disk.SyncDir or File.Sync of
//     any file returns. A file with a durable name that was never synced is empty after a crash.
//
// To replace a file atomically, write a temporary file, Sync it, Rename it and call SyncDir.
// A sync takes 1 ms of virtual time, and a crash during it loses all of it. Other operations take
// no time. Writes are never torn, reordered or corrupted.
//
// There is one directory. Names are cleaned with path.Clean, and may contain slashes.
// Permissions are ignored. A disk holds 4,096 files and 32 MiB; beyond that, operations fail
// with syscall.ENOSPC and change nothing. Durable content occupies space until its truncation
// or removal is durable.
type Disk struct {
	store *mesh.Store
	sleep func(time.Duration)

	mu           sync.Mutex
	names        map[string]*inode
	durableNames map[string]*inode
	namesChanged bool // since the last sync
	lastInode    int
	used         int // the sum of all inodes' footprints
}

// Disk returns the node's disk, which keeps synced data through crashes.
func (h *Host) Disk() *Disk {
	h.mount.Do(func() { h.disk = mountDisk(h.node.env.Store, time.Sleep) })
	return h.disk
}

// inode is a file's content, independent of its name.
type inode struct {
	number      int
	data        []byte
	dirty       map[int]bool // blocks that changed since the last sync
	durableSize int
	linked      bool // it has a name
	handles     int  // open Files
	footprint   int  // bytes counted against the disk's capacity
}

func (n *inode) blockKey(block int) string {
	return blockKeys + strconv.Itoa(n.number) + "/" + strconv.Itoa(block)
}

func blockCount(size int) int { return (size + blockSize - 1) / blockSize }

// mountDisk returns a disk with the durable state in store.
func mountDisk(store *mesh.Store, sleep func(time.Duration)) *Disk {
	d := &Disk{store: store, sleep: sleep, names: map[string]*inode{}}
	for key, number := range store.Scan(nameKeys) {
		n := &inode{linked: true, dirty: map[int]bool{}}
		n.number, _ = strconv.Atoi(string(number)) // written by commitNames
		for i := 0; ; i++ {
			block, ok := store.Get(n.blockKey(i))
			if !ok {
				break
			}
			n.data = append(n.data, block...)
		}
		n.durableSize = len(n.data)
		d.account(n)
		d.names[strings.TrimPrefix(key, nameKeys)] = n
		d.lastInode = max(d.lastInode, n.number)
	}
	d.durableNames = maps.Clone(d.names)
	return d
}

// Open opens a file for reading.
func (d *Disk) Open(name string) (*File, error) { return d.OpenFile(name, os.O_RDONLY, 0) }

// Create creates or truncates a file, and opens it for reading and writing.
func (d *Disk) Create(name string) (*File, error) {
	return d.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o666)
}

// OpenFile opens a file with the flags of os.OpenFile. With os.O_SYNC, each write also syncs.
func (d *Disk) OpenFile(name string, flag int, _ fs.FileMode) (*File, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	n, err := d.open(path.Clean(name), flag)
	if err != nil {
		return nil, pathError("open", name, err)
	}
	n.handles++
	return &File{disk: d, inode: n, name: name, flag: flag}, nil
}

func (d *Disk) open(name string, flag int) (*inode, error) {
	const known = accessModes | os.O_APPEND | os.O_CREATE | os.O_EXCL | os.O_SYNC | os.O_TRUNC
	if mode := flag & accessModes; flag&^known != 0 || mode == accessModes || mode == os.O_RDONLY && flag&os.O_TRUNC != 0 {
		return nil, fmt.Errorf("%w: unsupported flags %#x", fs.ErrInvalid, flag)
	}
	if err := checkFileName(name); err != nil {
		return nil, err
	}
	n, exists := d.names[name]
	switch {
	case exists && flag&os.O_CREATE != 0 && flag&os.O_EXCL != 0:
		return nil, fs.ErrExist
	case exists && flag&os.O_TRUNC != 0:
		return n, d.resize(n, 0)
	case exists:
		return n, nil
	case flag&os.O_CREATE == 0:
		return nil, fs.ErrNotExist
	case len(d.names) == maxDiskFiles:
		return nil, fmt.Errorf("%w: a simulated disk holds %d files", syscall.ENOSPC, maxDiskFiles)
	}
	d.lastInode++
	n = &inode{number: d.lastInode, linked: true, dirty: map[int]bool{}}
	d.names[name], d.namesChanged = n, true
	return n, nil
}

func checkFileName(cleaned string) error {
	if cleaned == "." || cleaned == "/" || len(cleaned) > maxNameBytes {
		return fmt.Errorf("%w: expected a file name of 1 to %d bytes; use SyncDir to sync the directory", fs.ErrInvalid, maxNameBytes)
	}
	return nil
}

// ReadFile returns the content of a file.
func (d *Disk) ReadFile(name string) ([]byte, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	n, exists := d.names[path.Clean(name)]
	if !exists {
		return nil, pathError("open", name, fs.ErrNotExist)
	}
	return append([]byte{}, n.data...), nil
}

// WriteFile creates or truncates a file, and writes data to it. Like os.WriteFile, it does not sync.
func (d *Disk) WriteFile(name string, data []byte, perm fs.FileMode) error {
	f, err := d.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, perm)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = f.Write(data)
	return err
}

// Rename renames a file, and replaces any file that has the new name. Open files stay usable.
func (d *Disk) Rename(oldName, newName string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	from, to := path.Clean(oldName), path.Clean(newName)
	n, exists := d.names[from]
	if !exists {
		return pathError("rename", oldName, fs.ErrNotExist)
	}
	if err := checkFileName(to); err != nil {
		return pathError("rename", newName, err)
	}
	delete(d.names, from)
	d.unlink(to)
	d.names[to], d.namesChanged = n, true
	return nil
}

// Remove removes a file. Open files stay usable.
func (d *Disk) Remove(name string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.unlink(path.Clean(name)) {
		return pathError("remove", name, fs.ErrNotExist)
	}
	return nil
}

// List returns the names of all files, sorted.
func (d *Disk) List() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Sorted(maps.Keys(d.names))
}

// SyncDir makes all creations, renames and removals durable, but no file's content.
func (d *Disk) SyncDir() {
	d.sleep(syncTime)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.commitNames()
}

func (d *Disk) unlink(name string) (existed bool) {
	n, existed := d.names[name]
	if existed {
		delete(d.names, name)
		n.linked, d.namesChanged = false, true
		d.account(n)
	}
	return existed
}

// resize truncates a file, or extends it with zeros.
func (d *Disk) resize(n *inode, size int64) error {
	if size > int64(maxDiskBytes-d.used+n.footprint) {
		return errDiskFull
	}
	old := len(n.data)
	n.data = append(n.data[:min(old, int(size))], make([]byte, max(int(size)-old, 0))...)
	n.markDirty(min(old, len(n.data)), max(old, len(n.data)))
	d.account(n)
	return nil
}

var errDiskFull = fmt.Errorf("%w: a simulated disk holds %d MiB", syscall.ENOSPC, maxDiskBytes>>20)

func (n *inode) markDirty(from, to int) {
	for block := from / blockSize; from < to && block < blockCount(to); block++ {
		n.dirty[block] = true
	}
}

// account updates the used space after a change to n.
func (d *Disk) account(n *inode) {
	if !n.linked && n.handles == 0 {
		n.data = nil
	}
	footprint := max(len(n.data), n.durableSize)
	d.used += footprint - n.footprint
	n.footprint = footprint
}

func (d *Disk) commitNames() {
	if !d.namesChanged {
		return
	}
	for name, n := range d.durableNames {
		d.store.Delete(nameKeys + name)
		if !n.linked {
			for block := range blockCount(n.durableSize) {
				d.store.Delete(n.blockKey(block))
			}
			n.durableSize = 0
			d.account(n)
		}
	}
	for name, n := range d.names {
		d.store.Set(nameKeys+name, []byte(strconv.Itoa(n.number)))
	}
	d.durableNames, d.namesChanged = maps.Clone(d.names), false
}

// commitData stores only the changed blocks, so that appending to a long log stays cheap.
func (d *Disk) commitData(n *inode) {
	for block := range n.dirty {
		if start := block * blockSize; start < len(n.data) {
			d.store.Set(n.blockKey(block), n.data[start:min(start+blockSize, len(n.data))])
		} else {
			d.store.Delete(n.blockKey(block))
		}
	}
	clear(n.dirty)
	n.durableSize = len(n.data)
	d.account(n)
}

func pathError(op, name string, err error) error {
	if err == nil {
		return nil
	}
	return &fs.PathError{Op: op, Path: name, Err: err}
}
