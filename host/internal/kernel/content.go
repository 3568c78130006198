//go:build linux && amd64

package kernel

import (
	"bytes"
	"cmp"
	"slices"
	"time"
)

const (
	pageSize   = 4096
	sectorSize = 512 // the unit that a disk writes atomically
)

// content is the data of a file, with what is needed to undo the changes since its last sync.
type content struct {
	storage
	failedSyncs

	// checkpoints has the durable state, followed by the state that each sync in progress will make durable.
	checkpoints []*checkpoint
	writers     int // shared, writable mappings, whose writes can't be seen

	preallocated int64 // the end of what fallocate has reserved; ext4 may then have no allocation to delay
}

// checkpoint is an earlier state of a file.
type checkpoint struct {
	size      int64
	shortest  int64            // the least size since then
	pages     map[int64][]byte // by offset: the old content of the pages that may have changed
	complete  bool             // pages lacks only those that were all zeros; see saveAll
	lastWrite span             // since then
	declared  int64            // the size that a truncation or an allocation has set since then
	age       time.Duration    // of the first change, from the round of writeback before it

	// These order the file's changes among those of ext4's journal.
	grown, shrunk stamp // when the file first became longer or shorter than size
	flushed       stamp // when it first replaced another file
	flushedSize   int64 // the size that it had then, less later truncations
}

func newContent() *content {
	c := &content{storage: newStorage()}
	c.beginSync(wholeFile)
	return c
}

// span is a range of offsets.
type span struct{ from, to int64 }

// write overwrites bytes within the file's size.
func (c *content) write(p []byte, offset int64) {
	s := span{offset, offset + int64(len(p))}
	c.save(s)
	c.put(p, offset)
	for _, old := range c.checkpoints {
		old.lastWrite = s
	}
}

func (c *content) truncate(size int64, now stamp) {
	c.save(span{size, c.size})
	c.setSize(size)
	for _, old := range c.checkpoints {
		old.shortest, old.flushedSize = min(old.shortest, size), min(old.flushedSize, size)
		if size < old.size {
			old.shrunk = cmp.Or(old.shrunk, now)
		} else if size > old.size {
			old.grown = cmp.Or(old.grown, now)
		}
	}
}

// declareSize notes that the program has set the size. Unlike one that writes imply, a sync of any range covers it.
func (c *content) declareSize() {
	for _, old := range c.checkpoints {
		old.declared = c.size
	}
}

// preallocate notes a call of fallocate.
func (c *content) preallocate(end int64) {
	c.preallocated = max(c.preallocated, end)
	if end == c.size {
		c.declareSize()
	}
}

// flush notes that the file replaces another. ext4 then writes its new blocks before it commits the rename.
func (c *content) flush(now stamp) {
	for _, old := range c.checkpoints {
		if old.flushed.number == 0 && c.preallocated == 0 {
			old.flushed, old.flushedSize = now, c.size
		}
	}
}

// dirty reports whether the file may differ from its durable state.
func (c *content) dirty() bool {
	old := c.checkpoints[0]
	return old.complete || len(old.pages) > 0 || old.size != c.size
}

// save remembers the content of a range that is about to change.
func (c *content) save(s span) {
	c.redirty(s)
	for _, old := range c.checkpoints {
		for page := s.from &^ (pageSize - 1); s.from < s.to && page < min(s.to, old.size); page += pageSize {
			c.savePage(old, page)
		}
	}
}

func (c *content) savePage(old *checkpoint, page int64) {
	switch {
	case old.pages[page] != nil, page >= old.size:
	case old.complete:
		old.pages[page] = zeroPage
	default:
		old.pages[page] = make([]byte, pageSize)
		c.read(old.pages[page], page)
	}
}

// saveAll prepares for stores through a mapping, which may change any page unseen.
// It skips zeros, because programs map large files that are mostly holes.
func (c *content) saveAll() {
	c.redirty(span{0, c.size})
	for page := range c.nonzeroPages {
		for _, old := range c.checkpoints {
			c.savePage(old, page)
		}
	}
	for _, old := range c.checkpoints {
		old.complete = true
	}
}

// findStores adds the pages that saveAll skipped, and that have changed since, to a checkpoint.
func (c *content) findStores(old *checkpoint) {
	if old.complete {
		for page := range c.nonzeroPages {
			c.savePage(old, page)
		}
	}
}

// restore gives a range within the file's size its durable content, and returns the number of sectors that change.
func (c *content) restore(s span) (sectors int) {
	var current [sectorSize]byte
	for at := s.from; at < s.to; {
		page, end := at&^(pageSize-1), min(at&^(sectorSize-1)+sectorSize, s.to)
		old := c.checkpoints[0].pages[page]
		if old != nil && !bytes.Equal(old[at-page:end-page], current[:c.read(current[:end-at], at)]) {
			c.put(old[at-page:end-page], at)
			sectors++
		}
		at = end
	}
	return sectors
}

// beginSync returns the state in which the pages of a range are up to date. endSync makes it durable.
func (c *content) beginSync(s span) *checkpoint {
	state := &checkpoint{size: c.size, shortest: c.size, pages: map[int64][]byte{}}
	s = span{s.from &^ (pageSize - 1), min(roundToPages(s.to), c.size)}
	if s.from >= s.to {
		s = span{}
	}
	if s.from > 0 || s.to < c.size {
		c.excludeOtherPages(state, s)
	}
	c.checkpoints = append(c.checkpoints, state)
	if c.writers > 0 {
		c.saveAll()
	}
	return state
}

func roundToPages[T int64 | uintptr](n T) T { return (n + pageSize - 1) &^ (pageSize - 1) }

// excludeOtherPages removes the unsynced changes outside a range from a new state.
func (c *content) excludeOtherPages(state *checkpoint, s span) {
	old := c.checkpoints[len(c.checkpoints)-1]
	c.findStores(old)
	state.size = max(old.shortest, old.declared, s.to)
	state.shortest = state.size
	outside := func(page int64) bool { return page < s.from || page >= s.to }
	for page, data := range old.pages {
		if outside(page) && page < old.shortest {
			state.pages[page] = data
		}
	}
	// Where the file has grown, the disk has zeros.
	for page := old.shortest &^ (pageSize - 1); page < state.size; page += pageSize {
		delete(state.pages, page)
		if data := c.unsyncedPage(old, page); data != nil && outside(page) {
			state.pages[page] = data
		}
	}
	if len(state.pages) > 0 || state.size < c.size {
		state.age = old.age
	}
	if state.size < c.size {
		state.grown = old.grown
	}
}

// unsyncedPage returns what the disk has in place of a page if only the file's size is stored after a checkpoint.
// It returns nil if that is the page's current content.
func (c *content) unsyncedPage(old *checkpoint, page int64) []byte {
	var current [pageSize]byte
	c.read(current[:], page)
	durable := current
	copy(durable[:], old.pages[page])
	clear(durable[min(max(old.shortest-page, 0), pageSize):])
	if durable == current {
		return nil
	}
	return bytes.Clone(durable[:])
}

// endSync makes a state durable, unless a later one already is.
func (c *content) endSync(state *checkpoint) {
	if i := slices.Index(c.checkpoints, state); i > 0 {
		c.checkpoints = slices.Delete(c.checkpoints, 0, i)
	}
}
