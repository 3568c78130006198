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

// storedFiles implements a Disk in the node's mesh.Store, for a host whose other files are real.
type storedFiles struct {
	store *mesh.Store
	sleep func(time.Duration)

	mu           sync.Mutex
	names        map[string]*inode
	durableNames map[string]*inode
	namesChanged bool     // since the last sync
	syncing      []*inode // one for each sync in progress; nil for SyncDir
	lastInode    int
	used         int // the sum of all inodes' footprints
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
func mountDisk(store *mesh.Store, sleep func(time.Duration)) *storedFiles {
	d := &storedFiles{store: store, sleep: sleep, names: map[string]*inode{}}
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

func (d *storedFiles) OpenFile(name string, flag int, _ fs.FileMode) (*File, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	n, err := d.open(path.Clean(name), flag)
	if err != nil {
		return nil, pathError("open", name, err)
	}
	n.handles++
	return &File{name, &storedFile{disk: d, inode: n, name: name, flag: flag}}, nil
}

func (d *storedFiles) open(name string, flag int) (*inode, error) {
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

func (d *storedFiles) ReadFile(name string) ([]byte, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	n, exists := d.names[path.Clean(name)]
	if !exists {
		return nil, pathError("open", name, fs.ErrNotExist)
	}
	return append([]byte{}, n.data...), nil
}

func (d *storedFiles) Rename(oldName, newName string) error {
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

func (d *storedFiles) Remove(name string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.unlink(path.Clean(name)) {
		return pathError("remove", name, fs.ErrNotExist)
	}
	return nil
}

func (d *storedFiles) List() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Sorted(maps.Keys(d.names))
}

func (d *storedFiles) SyncDir() { d.sync(nil) }

// sync makes all names durable, and the content of n unless that is nil.
func (d *storedFiles) sync(n *inode) {
	d.mu.Lock()
	d.syncing = append(d.syncing, n)
	d.mu.Unlock()
	d.sleep(syncTime)
	d.finishSync(n)
}

func (d *storedFiles) finishSync(n *inode) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if i := slices.Index(d.syncing, n); i >= 0 {
		d.syncing = slices.Delete(d.syncing, i, i+1)
	}
	d.commitNames()
	if n != nil && n.linked {
		d.commitData(n)
	}
}

// finishSyncs completes the syncs of a program that was killed.
func (d *storedFiles) finishSyncs() {
	for len(d.syncing) > 0 {
		d.finishSync(d.syncing[0])
	}
}

// closeAll forgets the open files of a program that was killed. Their data stays, synced or not.
func (d *storedFiles) closeAll() {
	d.used = 0
	all := slices.Concat(slices.Collect(maps.Values(d.names)), slices.Collect(maps.Values(d.durableNames)))
	for _, n := range all {
		n.handles, n.footprint = 0, 0
	}
	for _, n := range all {
		d.account(n)
	}
}

func (d *storedFiles) unlink(name string) (existed bool) {
	n, existed := d.names[name]
	if existed {
		delete(d.names, name)
		n.linked, d.namesChanged = false, true
		d.account(n)
	}
	return existed
}

// resize truncates a file, or extends it with zeros.
func (d *storedFiles) resize(n *inode, size int64) error {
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
func (d *storedFiles) account(n *inode) {
	if !n.linked && n.handles == 0 {
		n.data = nil
	}
	footprint := max(len(n.data), n.durableSize)
	d.used += footprint - n.footprint
	n.footprint = footprint
}

func (d *storedFiles) commitNames() {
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
func (d *storedFiles) commitData(n *inode) {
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
