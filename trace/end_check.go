package trace

import "meshsim/clock"

// EndChecker is a custom check that is told of the end of the run, before its Result is read.
// It is not told if the run was interrupted, or was cut short by a failure.
type EndChecker interface {
	CheckingSink
	RunEnded(at clock.Time)
}

type endCheck struct {
	ownCheck
	atEnd func() error
}

// NewEndCheck is NewCheck for an invariant that is also checked at the end of the run. An
// error from atEnd is a violation. broken may be nil.
func NewEndCheck(name string, broken func(*Event) string, atEnd func() error) EndChecker {
	return &endCheck{ownCheck{NewViolationLog(name, nil), broken}, atEnd}
}

// Emit implements Sink.
func (c *endCheck) Emit(e *Event) {
	if c.broken != nil {
		c.ownCheck.Emit(e)
	}
}

// RunEnded implements EndChecker. No single event causes the violation, so its FirstSeq is 0.
func (c *endCheck) RunEnded(at clock.Time) {
	c.Evaluations++
	if err := c.atEnd(); err != nil {
		c.Violated(at, 0, err.Error)
	}
}
