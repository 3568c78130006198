package faultmodel

import (
	"sort"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
)

// Span is the time From ≤ t < To in which a node or a link is in some state.
type Span struct {
	From, To clock.Time
	By       *Change // the change that began it
}

// Spans are in order of time. They may touch, but don't overlap.
type Spans []Span

// At returns the span that contains t once all changes of that instant are made, or nil.
func (s Spans) At(t clock.Time) *Span {
	if one := s.Next(t); one != nil && one.From <= t {
		return one
	}
	return nil
}

// Next returns the first span that contains t or begins after it, or nil.
func (s Spans) Next(t clock.Time) *Span {
	if i := sort.Search(len(s), func(i int) bool { return s[i].To > t }); i < len(s) {
		return &s[i]
	}
	return nil
}

// Hold reports whether the state lasts through the whole instant t. In the instant of a change, an
// event may come before or after it.
func (s Spans) Hold(t clock.Time) bool {
	one := s.At(t)
	return one != nil && one.From < t
}

// Touch reports whether the state lasts for any part of the instant t.
func (s Spans) Touch(t clock.Time) bool {
	one := s.Next(t - 1)
	return one != nil && one.From <= t
}

// Explain adds the change that began the span at t to a finding.
func (s Spans) Explain(t clock.Time, f *record.Finding) *record.Finding {
	c := s.At(t).By
	if c.At < 0 {
		return f.Because("that is its state from the start of the run")
	}
	return f.Because(c.String()).Since(c.Event)
}

// set begins or ends a span, unless the state is already as given. It reports whether it did.
func (s *Spans) set(on bool, c *Change) bool {
	last := len(*s) - 1
	switch was := last >= 0 && (*s)[last].To == clock.Never; {
	case on == was:
		return false
	case on:
		*s = append(*s, Span{c.At, clock.Never, c})
	default:
		(*s)[last].To = c.At
	}
	return true
}
