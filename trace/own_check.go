package trace

// ownCheck is an invariant of a user's own.
type ownCheck struct {
	ViolationLog
	broken func(*Event) string
}

// NewCheck returns an invariant that gets every event of a run in order. broken returns what
// is wrong, or "". It may keep state, including the event.
func NewCheck(name string, broken func(*Event) string) CheckingSink {
	return &ownCheck{NewViolationLog(name, nil), broken}
}

// Emit implements Sink.
func (c *ownCheck) Emit(e *Event) {
	c.Evaluations++
	if what := c.broken(e.HeapCopy()); what != "" {
		c.Violated(e.T, e.Seq, func() string { return what })
	}
}
