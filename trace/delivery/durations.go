package delivery

import (
	"math/bits"
	"time"
)

// Durations has the mean and the maximum of some times, in far less memory than a
// observe.Histogram. Their sum needs 128 bits: 64 hold only 292 years, which the waits in a
// month-long backlog exceed.
type Durations struct {
	Count     int64
	Max       time.Duration
	high, low uint64
}

// Add counts a time. A negative one, which only a damaged trace has, counts as 0.
func (d *Durations) Add(t time.Duration) {
	var carry uint64
	d.low, carry = bits.Add64(d.low, uint64(max(t, 0)), 0)
	d.high += carry
	d.Count++
	d.Max = max(d.Max, t)
}

// Mean returns the mean, rounded down, or 0 if there are no times.
func (d *Durations) Mean() time.Duration {
	mean, _ := bits.Div64(d.high, d.low, uint64(max(d.Count, 1)))
	return time.Duration(mean)
}
