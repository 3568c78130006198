//go:build linux && amd64

package kernel

import "golang.org/x/sys/unix"

func (k *Kernel) suffers(effect Effect, file func() string) bool {
	_, suffers := k.config.Faults.Suffers(effect, file)
	return suffers
}

// allocates reports whether a call is an fallocate that needs more space.
func (k *Kernel) allocates(r request) bool {
	h := k.handles[r.int(0)]
	return r.trap == unix.SYS_FALLOCATE && h.writable() && r.int(1)&unix.FALLOC_FL_PUNCH_HOLE == 0 &&
		r.int64(2)+r.int64(3) > roundToPages(max(h.size, h.preallocated))
}

// readAt is handle.readAt on a disk that may fail.
func (k *Kernel) readAt(h *handle, p []byte, offset int64) (int, error) {
	n, err := h.readAt(p, offset)
	if n > 0 && k.suffers(ReadError, h.path) {
		clear(p[:n]) // a program that ignores the error must not get the data
		return 0, unix.EIO
	}
	return n, err
}

// limitWrite returns the part of a valid write that the disk accepts.
func (k *Kernel) limitWrite(h *handle, p []byte, offset int64) ([]byte, error) {
	room, half := roundToPages(max(h.size, h.preallocated))-offset, len(p)/2
	if h.flags&unix.O_DIRECT != 0 {
		half &^= sectorSize - 1
	}
	switch {
	case k.suffers(WriteError, h.path):
		return nil, unix.EIO
	case int64(len(p)) > room && k.suffers(Full, h.path):
		if room <= 0 {
			return nil, unix.ENOSPC
		}
		return p[:room], nil
	case half > 0 && k.suffers(ShortWrite, h.path):
		return p[:half], nil
	}
	return p, nil
}

// syncHandle is syncInode for an open file. As on Linux, each of them reports a failure of its inode once.
func (k *Kernel) syncHandle(s span, h *handle) error {
	err := k.syncInode(s, h.inode)
	if h.syncFailed {
		h.syncFailed, err = false, unix.EIO
	}
	return err
}

// syncInode is sync on a disk that may fail or be slow.
func (k *Kernel) syncInode(s span, n *inode) error {
	fails := k.suffers(SyncError, n.path)
	if fails && n.isDir() {
		return unix.EIO
	}
	if fails {
		n.abandonPages(s)
		n.unreported = true
		for _, h := range k.handles {
			h.syncFailed = h.syncFailed || h.inode == n
		}
	}
	delay, _ := k.config.Faults.Suffers(SlowSync, n.path)
	if err := k.sync(syncTime+delay, s, n); err != nil {
		return err
	}
	if fails || !n.isDir() && n.unreported {
		n.unreported = false
		return unix.EIO
	}
	return nil
}

// failedSyncs is what failed syncs leave of a file. Linux marks their pages as clean, so programs can read
// them, but no later sync stores them.
type failedSyncs struct {
	abandoned  map[int64][]byte // by offset: what the disk has in place of those pages
	unreported bool             // no sync has returned the error yet; that outlasts a kill
}

// abandonPages keeps the next sync from storing the dirty pages of a range.
func (c *content) abandonPages(s span) {
	if c.abandoned == nil {
		c.abandoned = map[int64][]byte{}
	}
	old := c.checkpoints[len(c.checkpoints)-1]
	c.findStores(old)
	for page := s.from &^ (pageSize - 1); page < min(s.to, c.size); page += pageSize {
		if old.pages[page] == nil && page+pageSize <= old.shortest {
			continue
		}
		if data := c.unsyncedPage(old, page); data != nil {
			c.abandoned[page] = data
		}
	}
}

// redirty makes the abandoned pages of a range dirty again, because they are about to change.
func (c *content) redirty(s span) {
	for page := s.from &^ (pageSize - 1); len(c.abandoned) > 0 && s.from < s.to && page < s.to; page += pageSize {
		for _, old := range c.checkpoints {
			if c.abandoned[page] != nil && old.pages[page] == nil && page < old.size {
				old.pages[page] = c.abandoned[page]
			}
		}
		delete(c.abandoned, page)
	}
}

// loseAbandoned applies a power failure to the abandoned pages, and returns the number of their sectors.
func (c *content) loseAbandoned() (sectors int) {
	for page, data := range c.abandoned {
		data = data[:min(c.size-page, pageSize)]
		c.put(data, page)
		sectors += (len(data) + sectorSize - 1) / sectorSize
	}
	c.failedSyncs = failedSyncs{}
	return sectors
}
