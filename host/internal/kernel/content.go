//go:build linux && amd64

package kernel

import (
	"maps"
	"math/rand/v2"
	"slices"
)

const (
	pageSize   = 4096
	sectorSize = 512 // the unit that a disk writes atomically
)

// content is the data of a file, with what is needed to undo the changes since its last sync.
type content struct {
	storage

	syncedSize int64
	shortest   int64            // the least size since the last sync
	synced     map[int64][]byte // by offset: the synced content of the pages that may have changed
	lastWrite  span
	writers    int // shared, writable mappings, whose writes can't be seen
}

// span is a range of offsets.
type span struct{ from, to int64 }

// write overwrites bytes within the file's size.
func (c *content) write(p []byte, offset int64) {
	c.lastWrite = span{offset, offset + int64(len(p))}
	c.save(c.lastWrite)
	c.put(p, offset)
}

func (c *content) truncate(size int64) {
	c.save(span{size, c.size})
	c.setSize(size)
	c.shortest = min(c.shortest, size)
}

// save remembers the synced content of a range that is about to change.
func (c *content) save(s span) {
	for page := s.from &^ (pageSize - 1); s.from < s.to && page < min(s.to, c.syncedSize); page += pageSize {
		if c.synced[page] == nil {
			c.synced[page] = make([]byte, pageSize)
			c.read(c.synced[page], page)
		}
	}
}

// restore gives a range within the file's size its synced content.
func (c *content) restore(s span) {
	for at := s.from; at < s.to; {
		page := at &^ (pageSize - 1)
		end := min(page+pageSize, s.to)
		if old := c.synced[page]; old != nil {
			c.put(old[at-page:end-page], at)
		}
		at = end
	}
}

func (c *content) sync() {
	clear(c.synced)
	c.syncedSize, c.shortest, c.lastWrite = c.size, c.size, span{}
	if c.writers > 0 {
		c.save(span{0, c.size})
	}
}

// losePower keeps none, some or all of the changes since the last sync, with equal probability.
func (c *content) losePower(random *rand.Rand) {
	switch random.IntN(3) {
	case 0:
		c.setSize(c.syncedSize)
		c.restore(span{0, c.size})
	case 1:
		for _, page := range slices.Sorted(maps.Keys(c.synced)) {
			if random.IntN(2) == 0 {
				c.restore(span{page, min(page+pageSize, c.shortest)})
			}
		}
		if random.IntN(2) == 0 {
			c.restore(span{c.lastWrite.cut(random), min(c.lastWrite.to, c.shortest)})
		}
		c.setSize(span{c.shortest, c.size}.cut(random))
	}
	c.sync()
}

// cut returns a random point at which the writing of the range may have stopped.
func (s span) cut(random *rand.Rand) int64 {
	at := s.from + random.Int64N(s.to-s.from+1)
	return max(at&^(sectorSize-1), s.from)
}
