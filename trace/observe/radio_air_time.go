package observe

import (
	"slices"
	"time"

	"meshsim/clock"
)

// airTime measures the union of frames, which are announced before they start and may overlap.
type airTime struct {
	past   int64      // ns before the intervals in recent
	recent []Interval // disjoint and in order
}

// add adds a frame that does not start before now.
func (a *airTime) add(now, start, end clock.Time) {
	if start >= end {
		return
	}
	kept, at := a.recent[:0], 0
	for _, other := range a.recent {
		switch {
		case other.End <= now:
			a.past += int64(other.End - other.Start)
		case other.End < start:
			kept = append(kept, other)
			at = len(kept)
		case other.Start > end:
			kept = append(kept, other)
		default:
			start, end = min(start, other.Start), max(end, other.End)
		}
	}
	if a.recent = append(kept, Interval{start, end}); at < len(kept) {
		a.recent = slices.Insert(a.recent[:len(kept)], at, Interval{start, end})
	}
}

// until returns the total before a time, which is not before that of the latest add.
func (a *airTime) until(now clock.Time) int64 {
	total := a.past
	for _, i := range a.recent {
		total += int64(min(i.End, now) - min(i.Start, now))
	}
	return total
}

// slidingHour has the frames that one radio sent in the last hour.
type slidingHour struct {
	frames []Interval
	total  time.Duration
}

// add adds a frame, and returns the air time in the hour that ends with it. The hour with the most
// air time is always one that ends with a frame.
func (h *slidingHour) add(frame Interval) time.Duration {
	h.frames = append(h.frames, frame)
	h.total += frame.End.Sub(frame.Start)
	since := frame.End - clock.Time(time.Hour)
	for len(h.frames) > 1 && h.frames[0].End <= since {
		h.total -= h.frames[0].End.Sub(h.frames[0].Start)
		h.frames = h.frames[1:]
	}
	return h.total - max(since.Sub(h.frames[0].Start), 0)
}
