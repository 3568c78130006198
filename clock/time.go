package clock

import (
	"math"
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
	year, month, day := at.Date()
	if year < 0 || year > 9999 {
		return at.AppendFormat(b, "2006-01-02T15:04:05.000000000Z")
	}
	hour, minute, second := at.Clock()
	ns := at.Nanosecond()
	// Every signed message has a date, and package time takes half as long again.
	b = append(appendTwo(appendTwo(b, year/100), year%100), '-')
	b = append(appendTwo(append(appendTwo(b, int(month)), '-'), day), 'T')
	b = append(appendTwo(append(appendTwo(b, hour), ':'), minute), ':')
	b = append(appendTwo(b, second), '.', byte('0'+ns/1e8))
	return append(appendTwo(appendTwo(appendTwo(appendTwo(b, ns/1e6%100), ns/1e4%100), ns/100%100), ns%100), 'Z')
}

// appendTwo appends a number below 100 in two digits.
func appendTwo(b []byte, n int) []byte {
	return append(b, byte('0'+uint8(n)/10), byte('0'+uint8(n)%10))
}
