package clock

import (
	"math"
	"strconv"
	"time"
)

// Time is an instant of virtual time, in nanoseconds since the scenario's epoch. True
// time is never negative; the reading of a Clock that is behind may be. Spans are
// time.Duration.
type Time int64

// Never is later than every instant of a run.
const Never Time = math.MaxInt64

// Second is one virtual second.
const Second = time.Second

// Add returns t + d, or Never if the sum is out of range.
func (t Time) Add(d time.Duration) Time {
	sum := t + Time(d)
	if d > 0 && sum < t {
		return Never
	}
	return sum
}

// Sub returns the span from u to t.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t - u) }

// String formats t as a span since the epoch, such as 1.5s.
func (t Time) String() string {
	if t == Never {
		return "never"
	}
	return time.Duration(t).String()
}

// AppendRFC3339 appends epoch + t in UTC. It always writes nine fractional digits, so
// that the length does not depend on the value.
func (t Time) AppendRFC3339(b []byte, epoch time.Time) []byte {
	at := epoch.Add(time.Duration(t)).UTC()
	b = at.AppendFormat(b, time.RFC3339) // package time writes this layout much faster than others
	point := len(b) - len("Z")
	b = strconv.AppendInt(b[:point], 1e9+int64(at.Nanosecond()), 10)
	b[point] = '.'
	return append(b, 'Z')
}
