package observe

import (
	"math/bits"

	"meshsim/trace"
)

// Histogram counts values of 0 … 2⁶³−1 in log-linear buckets, like HdrHistogram: each
// power of two is divided evenly into 1024 buckets. A percentile is the largest value in its
// bucket, so it occurred, and is at most 1/1024 too high. Count, mean, min and max are exact.
// The zero Histogram is empty and ready to use.
type Histogram struct {
	count, min, max int64
	sum             wideSum
	// octaves[0] holds 0 … 1023, octaves[k] the values of 10 + k bits.
	octaves [63 - octaveBits + 1]*octave
}

const (
	octaveBits = 10
	blockBits  = 5
)

type octave struct {
	total   int64
	blocks  [1 << (octaveBits - blockBits)]int64 // totals of adjacent buckets
	buckets [1 << octaveBits]bucket
}

type bucket struct{ n, largest int64 }

// Add counts one value. It panics if the value is negative.
func (h *Histogram) Add(v int64) {
	k := max(bits.Len64(uint64(v)), octaveBits) - octaveBits
	o := h.octaves[k]
	if o == nil {
		o = new(octave)
		h.octaves[k] = o
	}
	o.total++
	i := v >> max(k-1, 0) & (1<<octaveBits - 1)
	o.blocks[i>>blockBits]++
	b := &o.buckets[i]
	b.n, b.largest = b.n+1, max(b.largest, v)
	if h.count == 0 || v < h.min {
		h.min = v
	}
	h.max = max(h.max, v)
	h.count++
	h.sum.add(v)
}

// Percentile returns the nearest-rank percentile, at most 1/1024 too high, for percent
// 1 … 100; 0 if the histogram is empty.
func (h *Histogram) Percentile(percent int64) int64 {
	return h.ranked(trace.NearestRank(h.count, percent))
}

func (h *Histogram) total() (int64, wideSum) { return h.count, h.sum }

// ranked descends through octaves, blocks and buckets, and skips those below the rank.
func (h *Histogram) ranked(rank int64) int64 {
	switch {
	case rank <= 1:
		return h.min
	case rank >= h.count:
		return h.max
	}
	k := max(bits.Len64(uint64(h.min)), octaveBits) - octaveBits
	for ; h.octaves[k] == nil || rank > h.octaves[k].total; k++ {
		if h.octaves[k] != nil {
			rank -= h.octaves[k].total
		}
	}
	o, i := h.octaves[k], 0
	for ; rank > o.blocks[i>>blockBits]; i += 1 << blockBits {
		rank -= o.blocks[i>>blockBits]
	}
	for ; rank > o.buckets[i].n; i++ {
		rank -= o.buckets[i].n
	}
	return o.buckets[i].largest
}

// merge adds the values of another histogram.
func (h *Histogram) merge(other *Histogram) {
	if other.count == 0 {
		return
	}
	if h.count == 0 || other.min < h.min {
		h.min = other.min
	}
	h.max = max(h.max, other.max)
	h.count += other.count
	h.sum.plus(other.sum)
	for k, o := range other.octaves {
		if o == nil {
			continue
		}
		if h.octaves[k] == nil {
			h.octaves[k] = new(octave)
		}
		h.octaves[k].merge(o)
	}
}

func (o *octave) merge(other *octave) {
	o.total += other.total
	for block, n := range other.blocks {
		if n == 0 {
			continue
		}
		o.blocks[block] += n
		for i := block << blockBits; i < (block+1)<<blockBits; i++ {
			o.buckets[i].n += other.buckets[i].n
			o.buckets[i].largest = max(o.buckets[i].largest, other.buckets[i].largest)
		}
	}
}

// Upto returns the number of values up to v, including all in the bucket of v.
func (h *Histogram) Upto(v int64) int64 {
	if v < 0 {
		return 0
	}
	own := max(bits.Len64(uint64(v)), octaveBits) - octaveBits
	var n int64
	for k, o := range h.octaves[:own+1] {
		switch {
		case o == nil:
		case k < own:
			n += o.total
		default:
			for _, in := range o.buckets[:v>>max(k-1, 0)&(1<<octaveBits-1)+1] {
				n += in.n
			}
		}
	}
	return n
}

// Summary returns the statistics for the result document.
func (h *Histogram) Summary() trace.LatencySummary { return summarize(h, censored{}) }
