package control

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// moreTime extends the run and all deadlines.
func (c *Search) moreTime() []Trial {
	if c.longer != nil {
		return c.longer
	}
	for _, n := range []time.Duration{2, 8} {
		extend := func(s *scenarios.Scenario) {
			s.Duration *= n
			for i := range s.Expects {
				s.Expects[i].By *= n
				s.Expects[i].Limit *= n
			}
		}
		c.longer = c.Try(Repair{{Kind: Time, Name: "duration and deadlines", Value: fmt.Sprintf("%d times as long", n), Apply: extend}})
		if c.longer != nil {
			return c.longer
		}
	}
	c.longer = []Trial{}
	return nil
}

// Late reports whether expectation i has a deadline, and passes with a later one.
func (c *Search) Late(i int) bool {
	e := c.Scenario.Expects[i]
	return e.Eventually+e.Within+e.Settles != "" && len(c.moreTime()) > 0
}

// TrueAt returns when the condition of the late expectation i becomes true, or 0 if that is unknown.
// It rounds up to a millisecond. For settles and within, it bisects the deadline.
func (c *Search) TrueAt(i int) time.Duration {
	longer := c.longer[0]
	s := longer.Of(c.Scenario)
	e := s.Expects[i]
	if e.Eventually != "" {
		return (longer.At + time.Millisecond - 1).Truncate(time.Millisecond)
	}
	var start time.Duration
	deadline := func(s *scenarios.Scenario) *time.Duration { return &s.Expects[i].By }
	if e.After != "" {
		k := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == e.After })
		if k < 0 || s.Faults[k].Every != 0 || s.Faults[k].Until == 0 { // no single time starts the limit
			return 0
		}
		start = s.Faults[k].Until
		deadline = func(s *scenarios.Scenario) *time.Duration { return &s.Expects[i].Limit }
	}
	missed, met := *deadline(c.Scenario), *deadline(s)
	if met == 0 {
		missed, met = c.Scenario.Duration, s.Duration
	}
	for met-missed >= 2*time.Millisecond {
		if c.affordable() <= 0 {
			return 0
		}
		middle := ((missed + met) / 2).Truncate(time.Millisecond)
		move := Change{Apply: func(s *scenarios.Scenario) { *deadline(s) = middle }}
		if c.Try(Repair{longer.Repair[0], move}) != nil {
			met = middle
		} else {
			missed = middle
		}
	}
	return start + met
}
