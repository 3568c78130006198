//go:build linux && amd64

package kernel

import (
	"time"

	"golang.org/x/sys/unix"
)

// syncTime lets a crash fall between a write and the end of its sync.
const syncTime = time.Millisecond

func (k *Kernel) finishWrite(h *handle, r request) (int, error) {
	if h.flags&unix.O_DSYNC != 0 { // O_SYNC includes this bit
		return len(r.bytes(1)), k.sync(h.inode)
	}
	return len(r.bytes(1)), nil
}

func (k *Kernel) fsync(h *handle, _ request) (int, error) {
	return 0, k.sync(h.inode)
}

// sync makes an inode's content and all directories durable, as they were when it began.
func (k *Kernel) sync(n *inode) error {
	d := k.config.Disk
	entries := d.entries
	var state *checkpoint
	if !n.isDir() {
		state = n.beginSync()
	}
	n.handles++ // another goroutine may close it meanwhile
	if k.block(func() { time.Sleep(syncTime) }); k.exited {
		return unix.EIO // a shared goroutine has outlived the host
	}
	if !n.isDir() {
		n.endSync(state)
	}
	n.handles--
	d.commitFirst(entries)
	return nil
}
