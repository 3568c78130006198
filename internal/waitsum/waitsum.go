// Package waitsum adds up the waits of packets that are still waiting, so that reading the total
// takes constant time however many there are.
package waitsum

import (
	"time"

	"meshsim/clock"
)

// Sum is a set of waits that have not ended. The zero value is empty. Time must not go backwards
// between calls.
type Sum struct {
	count   int64
	total   clock.Time // at updated; it saturates at clock.Never
	updated clock.Time
	oldest  clock.Time
}

// Begin adds a wait that began at start, which must not be after now.
func (s *Sum) Begin(now, start clock.Time) {
	s.advance(now)
	if s.count == 0 || start < s.oldest {
		s.oldest = start
	}
	s.count++
	s.total = s.total.Add(now.Sub(start))
}

// End removes a wait that began at start. The longest wait is forgotten only once all have ended.
func (s *Sum) End(now, start clock.Time) {
	s.advance(now)
	s.total -= now - start
	if s.count--; s.count == 0 {
		*s = Sum{}
	}
}

// At returns the sum and the longest of the waits so far.
func (s Sum) At(now clock.Time) (total, longest time.Duration) {
	if s.count == 0 {
		return 0, 0
	}
	s.advance(now)
	return time.Duration(s.total), now.Sub(s.oldest)
}

func (s *Sum) advance(now clock.Time) {
	if elapsed := now - s.updated; s.count > 0 && elapsed > clock.Never/clock.Time(s.count) {
		s.total = clock.Never
	} else {
		s.total = s.total.Add(time.Duration(s.count) * time.Duration(elapsed))
	}
	s.updated = now
}
