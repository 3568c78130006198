package netmodel

import (
	"math"
	"time"
)

// bareLink is all that most copies need of a link that only delays them: a simple one without
// bandwidth or header, as a large network usually has. Eight of them share a line of the
// processor's cache. Its counters are small, so now and then they move on to the core.
type bareLink struct {
	delay  uint32 // in ns; 0: the link is not bare
	counts uint32 // copies above bareByteBits, and their bytes
}

const (
	bareByteBits  = 24
	maxBareBytes  = 1<<bareByteBits - 1
	maxBareCopies = math.MaxUint32 >> bareByteBits
)

// update takes over whether the link is bare.
func (b *bareLink) update(l *linkCore) {
	b.delay = 0
	if l.simple && l.line == nil && l.header == 0 && l.delay <= math.MaxUint32 {
		b.delay = uint32(l.delay)
	}
}

// count counts a copy. It reports false if the counters are too small for it.
func (b *bareLink) count(size int64) bool {
	if b.counts>>bareByteBits == maxBareCopies || uint64(size) > uint64(maxBareBytes-b.counts&maxBareBytes) {
		return false
	}
	b.counts += 1<<bareByteBits + uint32(size)
	return true
}

// settle moves the counters to the core.
func (b *bareLink) settle(l *linkCore) {
	l.transmissions += int64(b.counts >> bareByteBits)
	l.bytes += int64(b.counts & maxBareBytes)
	b.counts = 0
}

func (b *bareLink) latency() time.Duration { return time.Duration(b.delay) }
