//go:build linux && amd64

package kernel

import (
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// syncTime lets a crash fall between a write and the end of its sync.
	syncTime = time.Millisecond

	// These are Linux's defaults for vm.dirty_writeback_centisecs and vm.dirty_expire_centisecs.
	writebackInterval = 5 * time.Second
	dirtyExpiry       = 30 * time.Second
)

var wholeFile = span{0, maxBytes}

// pendingSync is a sync in progress. It covers only the changes that were made before it began.
type pendingSync struct {
	lastChange int
	files      []*content
	states     []*checkpoint // that become durable, one for each file
}

func (k *Kernel) fsync(h *handle, _ request) (int, error) { return 0, k.syncHandle(wholeFile, h) }

func (k *Kernel) syncAll(r request) (int, error) {
	if k.config.Disk == nil {
		return k.pass(r)
	}
	return 0, k.sync(syncTime, wholeFile, k.config.Disk.inodes...)
}

func (k *Kernel) syncfs(_ *handle, r request) (int, error) { return k.syncAll(r) }

// finishWrite syncs the bytes that have just been written, if the handle asks for that.
func (k *Kernel) finishWrite(h *handle, n int) (int, error) {
	if n > 0 && h.flags&unix.O_DSYNC != 0 { // O_SYNC includes this bit
		return n, k.syncHandle(h.checkpoints[0].lastWrite, h)
	}
	return n, nil
}

// sync makes a range of some files durable, and all directories.
func (k *Kernel) sync(takes time.Duration, s span, inodes ...*inode) error {
	d := k.config.Disk
	p := &pendingSync{lastChange: d.changes}
	for _, n := range inodes {
		if !n.isDir() {
			p.files, p.states = append(p.files, n.content), append(p.states, n.beginSync(s))
		}
	}
	d.syncs = append(d.syncs, p)
	k.block(func() { time.Sleep(takes) })
	if k.exited {
		return unix.EIO // a shared goroutine has outlived the host
	}
	d.finishSync(p)
	return nil
}

func (d *Disk) finishSync(p *pendingSync) {
	d.syncs = slices.DeleteFunc(d.syncs, func(other *pendingSync) bool { return other == p })
	for i, c := range p.files {
		c.endSync(p.states[i])
	}
	d.commitThrough(p.lastChange)
}

// FinishSyncs completes the syncs of a program that has been killed, since a signal doesn't stop the disk.
func (d *Disk) FinishSyncs() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for len(d.syncs) > 0 {
		d.finishSync(d.syncs[0])
	}
}

// Sync makes all changes durable at once. No kernel may be using the disk.
func (d *Disk) Sync() {
	d.FinishSyncs()
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, n := range d.inodes {
		if !n.isDir() {
			n.endSync(n.beginSync(wholeFile))
		}
	}
	d.commitThrough(d.changes)
}

// Advance sets the disk's clock, and writes back the changes that have expired meanwhile. It must precede each step
// of the program and each power failure. Files don't change between those, so no timer is needed.
func (d *Disk) Advance(now time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	round := now.Truncate(writebackInterval)
	elapsed := round - d.now.Truncate(writebackInterval)
	d.now = now
	if elapsed == 0 {
		return
	}
	for _, n := range d.inodes {
		if n.isDir() || !n.dirty() {
			continue
		}
		for _, state := range n.checkpoints {
			state.age += elapsed
		}
		if old := n.checkpoints[0]; old.age > dirtyExpiry {
			d.committed = max(d.committed, old.grown.number, old.shrunk.number)
			n.endSync(n.beginSync(wholeFile))
		}
	}
	for len(d.journal) > 0 && round-d.journal[0].at >= dirtyExpiry {
		d.commitThrough(d.journal[0].number)
	}
}
